package io.quorate.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The same as {@code --version}, in the form that kubectl has. */
@Command(name = "version", mixinStandardHelpOptions = true, description = "Print the version of this plugin.")
final class PrintVersion implements Runnable {

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        spec.parent().commandLine().printVersionHelp(spec.commandLine().getOut());
    }
}
