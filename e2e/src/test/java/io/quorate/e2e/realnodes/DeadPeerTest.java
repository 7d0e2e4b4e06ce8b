package io.quorate.e2e.realnodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.quorate.agent.sync.PendingPoll;
import io.quorate.cli.access.Kubeconfig;
import io.quorate.e2e.cluster.Credentials;
import io.quorate.e2e.fixture.realnode.OnRealNodes;
import io.quorate.e2e.process.Command;
import io.quorate.port.client.Connection;
import io.quorate.sampling.Tags;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the product's clients against servers on loopback, in a new network namespace that then drops all packets. */
@OnRealNodes
class DeadPeerTest {
    private static final Duration STALL = Duration.ofSeconds(8);
    /** Three seconds, and time for a busy machine. No other timeout is that short. */
    private static final Duration NOTICED = Duration.ofSeconds(6);

    @Test
    @Tag(Tags.CI)
    void a_dead_server_is_noticed_within_seconds_and_a_stalled_one_is_waited_for(@TempDir Path dir) {
        var output = Command
                .run(List.of("unshare", "--net", Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED", "-cp",
                        System.getProperty("java.class.path"),
                        DeadPeerTest.class.getName(), dir.toString()), Map.of());

        assertThat(output).contains("All clients have noticed");
    }

    public static void main(String[] args) throws IOException {
        assertThat(Command.run(List.of("ip", "-o", "link", "show", "up"), Map.of())).as("the links of a new namespace")
                .isBlank();
        var _ = Command.run(List.of("ip", "link", "set", "lo", "up"), Map.of());
        var loopback = InetAddress.ofLiteral("127.0.0.1");
        var server = HttpServer.create(new InetSocketAddress(loopback, 8080), 0);
        var stalled = new AtomicInteger();
        server.createContext("/stall", _ -> stalled.incrementAndGet());
        server.createContext("/answer", exchange -> exchange.sendResponseHeaders(200, -1));
        server.start();
        var kubeconfig = Files.writeString(Path.of(args[0], "kubeconfig"), """
                current-context: test
                contexts: [{name: test, context: {cluster: test}}]
                clusters: [{name: test, cluster: {server: "http://127.0.0.1:8080"}}]
                """);
        var config = Credentials.client(kubeconfig);
        config.setRequestTimeout(60_000);
        try (var _ = new ServerSocket(8443, 0, loopback);
                var operator = Connection.to(config).build();
                var cli = new Kubeconfig(Optional.of(kubeconfig), Optional.empty()).connect()) {
            var withoutRetries = cli.newClient(new RequestConfigBuilder(cli.getConfiguration().getRequestConfig())
                    .withRequestRetryBackoffLimit(0).build());
            var pending = new HashMap<>(Map.of("operator", start(() -> operator.raw("/stall")), "command line",
                    start(() -> withoutRetries.raw("/stall")), "agent",
                    start(() -> PendingPoll.send(URI.create("https://127.0.0.1:8443/agents")))));
            Awaitility.await().atMost(Duration.ofMinutes(1)).during(STALL)
                    .until(() -> stalled.get() == 2 && pending.values().stream().noneMatch(Future::isDone));
            var _ = operator.raw("/answer");

            var _ = Command.run(
                    List.of("nft", "table ip dead { chain c { type filter hook input priority 0; drop; }; }"),
                    Map.of());
            pending.put("pooled connection", start(() -> operator.raw("/answer")));
            pending.put("new connection", start(() -> operator.raw("/answer")));

            Awaitility.await().atMost(NOTICED).untilAsserted(
                    () -> pending.forEach(
                            (name, request) -> assertThat(request.state()).as(name).isEqualTo(Future.State.FAILED)));
            System.out.println("All clients have noticed");
        } finally {
            server.stop(0);
        }
    }

    private static Future<Object> start(Callable<Object> request) {
        var task = new FutureTask<>(request);
        Thread.startVirtualThread(task);
        return task;
    }
}
