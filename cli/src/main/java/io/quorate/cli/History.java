package io.quorate.cli;

import io.quorate.cli.model.GroupView;
import io.quorate.cli.text.HistoryText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows the decisions that a group's status lists. */
@Command(name = "history", mixinStandardHelpOptions = true, description = "Show a group's last ten moves, with their cause, proof and phases.")
final class History extends Subcommand.ForGroups implements Runnable {

    @Mixin
    private OutputOption output;

    @Parameters(paramLabel = "GROUP", description = "The name of the group.")
    private String name;

    @Override
    public void run() {
        var terminal = parent.terminal();
        try (var client = parent.client()) {
            var group = GroupView.of(namespaces.scope().group(client, name));
            output.print(terminal, group.history(), () -> new HistoryText(terminal).print(group.history()));
            parent.warnIfStale(group, operator.lease().read(client));
        }
    }
}
