package io.quorate.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Prints a script that makes a shell complete {@code kubectl-quorate}. kubectl completes its plugins through {@link Complete}. */
@Command(name = "completion", mixinStandardHelpOptions = true, description = {
        "Print a completion script for bash or zsh, or the program by which kubectl completes this plugin."})
final class Completion extends Subcommand implements Callable<Integer> {

    enum Shell {
        bash, zsh, kubectl
    }

    @Parameters(paramLabel = "SHELL", description = "One of: ${COMPLETION-CANDIDATES}")
    private Shell shell;

    @Override
    public Integer call() throws IOException {
        try (var script = Completion.class.getResourceAsStream("completion." + shell)) {
            parent.terminal().out().println(new String(script.readAllBytes(), StandardCharsets.UTF_8).strip());
        }
        return 0;
    }
}
