package io.quorate.dist;

import io.quorate.Main;
import io.quorate.cli.CommandLine;

/** The image's entry point: runs the operator, or a command if there are arguments, as in the chart's hook Jobs. */
public final class Launcher {

    private Launcher() {}

    public static void main(String[] args) throws InterruptedException {
        if (args.length > 0) {
            CommandLine.main(args);
        } else {
            Main.main(args);
        }
    }
}
