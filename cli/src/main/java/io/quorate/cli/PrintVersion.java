package io.quorate.cli;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.quorate.cli.access.ErrorMessages;
import io.quorate.cli.model.OperatorView;
import io.quorate.cli.text.Terminal;
import io.quorate.version.Version;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prints the versions. The first line equals the output of {@code --version}, and an unreachable cluster is no error. */
@Command(name = "version", mixinStandardHelpOptions = true, description = "Print the version of this plugin, and that of the operator.")
final class PrintVersion extends Subcommand implements Runnable {

    @Mixin
    private OperatorOptions operator;

    @Mixin
    private OutputOption output;

    @Option(names = "--client", description = "Do not ask the cluster.")
    private boolean clientOnly;

    record Versions(String plugin, String operator) {}

    @Override
    public void run() {
        var terminal = parent.terminal();
        var leader = clientOnly ? OperatorView.UNKNOWN : leader();
        output.print(terminal, new Versions(Version.NUMBER, leader.version()), () -> {
            terminal.println(Version.NUMBER);
            if (!leader.version().isEmpty()) {
                // Scripts compare stdout with a version, as 0.1.0 printed nothing else.
                terminal.err().println(Terminal.printable("Operator: " + leader.version()));
            }
        });
        leader.warnings().forEach(terminal::warn);
    }

    private OperatorView leader() {
        try (var client = parent.client()) {
            var leader = operator.lease().read(client);
            return leader.equals(OperatorView.UNKNOWN)
                    ? unknown("you may not read its Lease; ask an administrator for the ClusterRole quorate-viewer")
                    : leader;
        } catch (KubernetesClientException | IllegalArgumentException e) {
            return unknown(ErrorMessages.describe(e));
        }
    }

    private static OperatorView unknown(String why) {
        return new OperatorView("", "", "The operator's version is unknown: " + why);
    }
}
