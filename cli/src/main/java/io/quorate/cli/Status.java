package io.quorate.cli;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.quorate.cli.access.KubectlReader;
import io.quorate.cli.access.LiveGroups;
import io.quorate.cli.access.Spelling;
import io.quorate.cli.model.ClusterView;
import io.quorate.cli.text.StatusText;
import io.quorate.cli.text.Terminal;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows where each group runs, where it would go, and what is going on. */
@Command(name = "status", mixinStandardHelpOptions = true, description = "Show where each group runs and where it would go, problems first.")
final class Status extends Subcommand.ForGroups implements Callable<Integer> {

    private static final Duration REFRESH = Duration.ofMillis(500);

    @Mixin
    private OutputOption output;

    @Parameters(paramLabel = "GROUP", arity = "0..1", description = "Show only this group.")
    private String name;

    @Option(names = "--node", paramLabel = "NODE", description = "Show only the groups that list this node.")
    private String node;

    @Option(names = {"-w", "--watch"}, description = "Keep showing changes until Ctrl-C.")
    private boolean watch;

    @Override
    public Integer call() throws InterruptedException {
        var scope = namespaces.scope();
        var quick = watch
                ? Optional.<ClusterView>empty()
                : new KubectlReader(parent.kubeconfig()).read(scope, operator.lease()).map(this::select)
                        .filter(view -> !view.groups().isEmpty());
        if (quick.isPresent()) {
            print(quick.get());
            return 0;
        }
        try (var client = parent.client()) {
            var all = ClusterView.of(operator.lease().read(client), scope.groups(client).list().getItems());
            if (select(all).groups().isEmpty()) {
                explainEmptiness(client, all);
            }
            if (watch) {
                watch(client);
            } else if (output.isData() || !all.groups().isEmpty()) {
                print(select(all));
            }
            return 0;
        }
    }

    private ClusterView select(ClusterView all) {
        return all.filter(group -> (name == null || group.name().equals(name)) && (node == null || group.lists(node)));
    }

    private void explainEmptiness(KubernetesClient client, ClusterView all) {
        var scope = namespaces.scope();
        var where = scope.all() ? "" : " in namespace " + scope.namespace(client);
        var hint = scope.all() ? "" : " Add -A to look in all namespaces.";
        if (name != null) {
            scope.group(client, name);
        }
        if (node != null && !all.nodes().contains(node) && !isNode(client)) {
            throw new IllegalArgumentException("--node " + node + ": no group" + where + " lists this node."
                    + Spelling.suggest(node, all.nodes()) + hint);
        }
        if (all.groups().isEmpty()) {
            parent.terminal().err().println("There are no groups" + where + "." + hint);
        }
    }

    private boolean isNode(KubernetesClient client) {
        try {
            return !client.nodes().withField("metadata.name", node).list().getItems().isEmpty();
        } catch (KubernetesClientException _) {
            return false;
        }
    }

    private void print(ClusterView view) {
        var terminal = parent.terminal();
        output.print(terminal, view, () -> new StatusText(terminal, output.isWide()).print(view));
        view.operator().warnings().forEach(terminal::warn);
    }

    private void watch(KubernetesClient client) throws InterruptedException {
        var terminal = parent.terminal();
        try (var live = new LiveGroups(client, namespaces.scope(), operator.lease())) {
            var shown = Optional.<ClusterView>empty();
            // The output fails when the next command in a pipe has ended.
            while (!terminal.out().checkError()) {
                var view = select(live.current());
                if (!shown.equals(Optional.of(view))) {
                    update(terminal, shown, view);
                    shown = Optional.of(view);
                }
                Thread.sleep(REFRESH);
            }
        }
    }

    private void update(Terminal terminal, Optional<ClusterView> shown, ClusterView view) {
        if (terminal.interactive() && !output.isData()) {
            terminal.clear();
            print(view);
        } else if (shown.isEmpty() || output.isData()) {
            print(view);
        } else {
            new StatusText(terminal, output.isWide()).printChanges(shown.get(), view);
            view.operator().warnings().stream().filter(warning -> !shown.get().operator().warnings().contains(warning))
                    .forEach(terminal::warn);
        }
    }
}
