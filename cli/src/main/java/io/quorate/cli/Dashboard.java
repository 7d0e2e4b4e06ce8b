package io.quorate.cli;

import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.quorate.cli.access.LiveGroups;
import io.quorate.cli.access.Simulator;
import io.quorate.cli.model.ClusterView;
import io.quorate.cli.web.PageContent;
import io.quorate.cli.web.PageServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Serves the page on loopback, or writes it to a file. */
@Command(name = "dashboard", mixinStandardHelpOptions = true, description = "Show the groups on a live, read-only page in your browser.")
final class Dashboard extends Subcommand.ForGroups implements Callable<Integer> {

    private static final int MAX_PORT = 65_535;

    @Option(names = "--port", paramLabel = "PORT", description = "The port on 127.0.0.1. Default: any free port")
    private int port;

    @Option(names = "--output", paramLabel = "FILE", description = "Write the page as it is now to this file, and exit.")
    private Path file;

    @Override
    public Integer call() throws InterruptedException {
        if (port < 0 || port > MAX_PORT) {
            throw new ParameterException(spec.commandLine(), "--port " + port + ": use a port from 1 to " + MAX_PORT);
        }
        try (var client = parent.client()) {
            var scope = namespaces.scope();
            var context = Optional.ofNullable(client.getConfiguration().getCurrentContext()).map(NamedContext::getName)
                    .orElse(client.getMasterUrl().getHost());
            var namespace = Optional.of(scope.namespace(client)).filter(_ -> !scope.all());
            var content = new PageContent(context, namespace, () -> new Simulator(client, operator.lease(), _ -> {}));
            if (file == null) {
                serve(client, content);
            } else {
                write(content
                        .export(ClusterView.of(operator.lease().read(client), scope.groups(client).list().getItems())));
            }
            return 0;
        }
    }

    private void write(String page) {
        try {
            Files.writeString(file, page);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "--output " + file + ": cannot write the file; check its directory and permissions", e);
        }
        parent.terminal().println("Wrote " + file + ". It contains the status of all groups that it shows.");
    }

    private void serve(KubernetesClient client, PageContent content) throws InterruptedException {
        try (var groups = new LiveGroups(client, namespaces.scope(), operator.lease());
                var server = new PageServer(port, groups::current, content)) {
            parent.terminal().println("Open " + server.url());
            parent.terminal().println("The page is read-only, and only this address opens it. Press Ctrl-C to stop.");
            Thread.currentThread().join();
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "--port " + port + ": cannot listen (" + e.getMessage() + "); omit --port to use any free port", e);
        }
    }
}
