package io.quorate.cli;

import io.quorate.cli.access.LeaderLease;
import picocli.CommandLine.Option;

/** The option of the commands that inspect Quorate's own namespace. */
final class OperatorNamespace {

    @Option(names = "--operator-namespace", paramLabel = "NAME", converter = NamespaceOptions.Name.class, defaultValue = "${env:QUORATE_NAMESPACE:-"
            + LeaderLease.DEFAULT_NAMESPACE
            + "}", description = "The namespace in which Quorate is installed. Default: $QUORATE_NAMESPACE, or quorate-system")
    private String name;

    String name() { return name; }
}
