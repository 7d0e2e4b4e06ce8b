package io.quorate.cli;

import io.quorate.cli.access.LeaderLease;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that say where the operator's leader election Lease is. */
final class OperatorOptions {

    @Mixin
    private OperatorNamespace namespace;

    @Option(names = "--lease", paramLabel = "NAME", converter = NamespaceOptions.Name.class, defaultValue = LeaderLease.DEFAULT_NAME, description = "The name of the operator's leader election Lease. Default: ${DEFAULT-VALUE}")
    private String lease;

    LeaderLease lease() { return new LeaderLease(namespace.name(), lease); }
}
