package io.quorate.agent.sync;

import com.sun.net.httpserver.HttpExchange;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.quorate.agent.freeze.PermitStore;
import io.quorate.agent.host.BootClock;
import io.quorate.agent.pods.PodSupervisor;
import io.quorate.agent.pods.ReleasedPodStore;
import io.quorate.agent.vote.VoterStateStore;
import io.quorate.agent.vote.VotingService;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import io.quorate.port.SecretApi;
import io.quorate.serving.CaBundleTarget;
import io.quorate.serving.TlsServer;
import io.quorate.wire.Assignment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OperatorClientTest {

    private static final String GROUP = UUID.randomUUID().toString();
    private static final String NOTHING_NEW = "{\"version\": \"1\", \"groups\": [], \"over\": [], \"gone\": []}";

    @TempDir
    Path dir;

    private volatile String answer = NOTHING_NEW;
    private volatile String heard = "";

    /** What the chart and its operator make in a cluster: the agent trusts who answers. */
    private final class Installed implements SecretApi, CaBundleTarget {
        private Secret secret = new SecretBuilder().withNewMetadata().withName("quorate-webhook").endMetadata().build();

        @Override
        public Optional<Secret> secret(String name) { return Optional.of(secret); }

        @Override
        public void update(Secret next) { secret = next; }

        @Override
        public CaBundle read() {
            var file = dir.resolve("ca.crt");
            try {
                return new CaBundle("localhost", Files.exists(file) ? Files.readString(file) : "", trusted -> {
                    try {
                        Files.writeString(file, trusted);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            heard = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            var text = answer.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, text.length);
            exchange.getResponseBody().write(text);
        }
    }

    /** As an operator of a later version would tell it. */
    @Test
    void an_agent_that_can_not_take_what_it_is_told_says_so_until_it_can() throws IOException {
        var installed = new Installed();
        Files.writeString(dir.resolve("token"), "token");
        var here = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        var door = new TlsServer.Endpoint("port", 0, "/agents", this::answer, Duration.ofMillis(100));
        try (var server = new TlsServer(door, installed, installed, Clock.systemUTC());
                var agent = new VotingService(VoterStateStore.open(dir.resolve("home"), "w1"), BootClock::uptime,
                        here)) {
            Awaitility.await().until(server::hasCertificate);
            var pods = new PodSupervisor(agent, new PermitStore(dir.resolve("permits"), System.out::println),
                    new ReleasedPodStore(dir.resolve("released")), dir, "boot-1",
                    BootClock::uptime);
            try (var _ = new OperatorClient(URI.create("https://localhost:" + server.port() + "/agents"),
                    dir.resolve("token"), dir.resolve("ca.crt"), agent, pods,
                    new AssignmentStore(dir.resolve("duties")),
                    () -> {})) {
                Awaitility.await("all is well").until(() -> !heard.isEmpty() && !heard.contains("trouble"));

                answer = NOTHING_NEW.replace("\"groups\": []",
                        "\"groups\": [{\"schema\": 99, \"epoch\": 1, \"withdrawn\": false, \"sealed\": 0}]");
                Awaitility.await("it tells its trouble").until(() -> heard.contains("schema 99"));

                answer = NOTHING_NEW;
                Awaitility.await("all is well again").until(() -> !heard.isEmpty() && !heard.contains("trouble"));
            }
        }
    }

    /** It may be the operator's node, too: then the answer that this one waits for never comes. */
    @Test
    void an_agent_that_waits_asks_anew_once_another_node_has_fallen_silent() throws IOException {
        var installed = new Installed();
        Files.writeString(dir.resolve("token"), "token");
        var here = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        var now = new AtomicReference<>(Duration.ofMinutes(1));
        var questions = new AtomicInteger();
        var door = new TlsServer.Endpoint("port", 0, "/agents", _ -> questions.incrementAndGet(),
                Duration.ofMillis(100));
        try (var server = new TlsServer(door, installed, installed, Clock.systemUTC());
                var runs = new VotingService(VoterStateStore.open(dir.resolve("w1"), "w1"), now::get, here);
                var votes = new VotingService(VoterStateStore.open(dir.resolve("w2"), "w2"), now::get, here)) {
            Awaitility.await().until(server::hasCertificate);
            var owners = Map.of(runs.self(), runs.address(), votes.self(), votes.address());
            var duty = new Assignment(GROUP, "shop/db", "key", owners, 1, Optional.empty(), false, 0, Map.of(),
                    Set.of());
            votes.assign(duty);
            runs.assign(new Assignment(GROUP, "shop/db", "key", owners, 1, Optional.of(new VotingConfig(1,
                    List.of(runs.self(), votes.self(), new Member("w3", 3)), LeaseTiming.of(Duration.ofSeconds(8)))),
                    false,
                    0, Map.of(), Set.of()));
            runs.runRound();
            Awaitility.await().until(() -> votes.votedFor(GROUP).isPresent());
            var pods = new PodSupervisor(votes, new PermitStore(dir.resolve("permits"), System.out::println),
                    new ReleasedPodStore(dir.resolve("released")), dir, "boot-1",
                    now::get);
            try (var _ = new OperatorClient(URI.create("https://localhost:" + server.port() + "/agents"),
                    dir.resolve("token"), dir.resolve("ca.crt"), votes, pods,
                    new AssignmentStore(dir.resolve("duties")),
                    () -> {})) {
                Awaitility.await("it waits for an answer").until(() -> questions.get() == 1);

                now.set(now.get().plusSeconds(4));

                Awaitility.await("it asks anew").until(() -> questions.get() == 2);
            }
        }
    }
}
