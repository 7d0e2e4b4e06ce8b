package io.quorate.cli;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** What picocli injects into every command. */
abstract class Subcommand {

    @Spec
    CommandSpec spec;

    @ParentCommand
    CommandLine parent;

    /** A command that selects groups by namespace, and warns if their operator is not running. */
    abstract static class ForGroups extends Subcommand {

        @Mixin
        NamespaceOptions namespaces;

        @Mixin
        OperatorOptions operator;
    }
}
