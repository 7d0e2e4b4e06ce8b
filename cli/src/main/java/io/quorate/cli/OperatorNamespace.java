package io.quorate.cli;

import picocli.CommandLine.Option;

/** The option of the commands that inspect Quorate's own namespace. */
final class OperatorNamespace {

    @Option(names = "--operator-namespace", paramLabel = "NAME", defaultValue = "quorate-system", description = "The namespace in which Quorate is installed. Default: ${DEFAULT-VALUE}")
    private String name;

    String name() { return name; }
}
