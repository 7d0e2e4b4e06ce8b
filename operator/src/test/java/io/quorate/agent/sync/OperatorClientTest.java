package io.quorate.agent.sync;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.quorate.agent.freeze.PermitStore;
import io.quorate.agent.host.BootClock;
import io.quorate.agent.host.Host;
import io.quorate.agent.pods.PodSupervisor;
import io.quorate.agent.pods.ReleasedPodStore;
import io.quorate.agent.vote.VoterStateStore;
import io.quorate.agent.vote.VotingService;
import io.quorate.core.state.NodeStorage;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import io.quorate.port.SecretApi;
import io.quorate.serving.CaBundleTarget;
import io.quorate.serving.TlsServer;
import io.quorate.wire.Assignment;
import io.quorate.wire.SyncRequest;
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
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongFunction;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OperatorClientTest {

    private static final String GROUP = UUID.randomUUID().toString();
    private static final String NO_CHANGES = "{\"version\": \"1\", \"groups\": [], \"over\": [], \"gone\": []}";

    @TempDir
    Path dir;

    private volatile String response = NO_CHANGES;
    private volatile String lastRequest = "";

    /** Stands in for the chart's Secret and CA bundle, so that the agent trusts the test's server. */
    private final class FakeInstallation implements SecretApi, CaBundleTarget {
        private Secret secret = new SecretBuilder().withNewMetadata().withName("quorate-webhook").endMetadata().build();

        @Override
        public Optional<Secret> secret(String name) { return Optional.of(secret); }

        @Override
        public void update(Secret next) { secret = next; }

        @Override
        public CaBundle read() {
            var file = dir.resolve("ca.crt");
            try {
                return new CaBundle("localhost", Files.exists(file) ? Files.readString(file) : "", pem -> {
                    try {
                        Files.writeString(file, pem);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            lastRequest = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            var text = response.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, text.length);
            exchange.getResponseBody().write(text);
        }
    }

    /** An operator of a later version could send such a response. */
    @Test
    void an_unreadable_response_is_reported_until_a_readable_one_arrives() throws IOException {
        var installation = new FakeInstallation();
        Files.writeString(dir.resolve("token"), "token");
        var loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        var endpoint = new TlsServer.Endpoint("port", 0, "/agents", this::respond, Duration.ofMillis(100));
        try (var server = new TlsServer(endpoint, installation, installation, Clock.systemUTC());
                var voting = new VotingService(VoterStateStore.open(dir.resolve("state"), "w1"), BootClock::uptime,
                        loopback)) {
            Awaitility.await().until(server::hasCertificate);
            var pods = new PodSupervisor(voting, new PermitStore(dir.resolve("permits"), System.out::println),
                    new ReleasedPodStore(dir.resolve("released")), new Host(dir, "boot-1",
                            BootClock::uptime));
            try (var _ = new OperatorClient(List.of(URI.create("https://localhost:" + server.port() + "/agents")),
                    dir.resolve("token"), dir.resolve("ca.crt"), voting, pods, () -> NodeStorage.NONE,
                    new AssignmentStore(dir.resolve("duties")),
                    () -> {})) {
                Awaitility.await("no error is reported")
                        .until(() -> !lastRequest.isEmpty() && !lastRequest.contains("trouble"));

                response = NO_CHANGES.replace("\"groups\": []",
                        "\"groups\": [{\"schema\": 99, \"epoch\": 1, \"withdrawn\": false, \"sealed\": 0}]");
                Awaitility.await("the error is reported").until(() -> lastRequest.contains("schema 99"));

                response = NO_CHANGES;
                Awaitility.await("the error is cleared")
                        .until(() -> !lastRequest.isEmpty() && !lastRequest.contains("trouble"));
            }
        }
    }

    /** The operator may have been running on that peer's node, and then the pending response never arrives. */
    @Test
    void the_long_poll_restarts_when_a_peer_stops_renewing_its_lease() throws IOException {
        assertThat(requestAfterPeerIsSilentFor(Duration.ofSeconds(4), 0).groups()).singleElement().returns(0L,
                SyncRequest.GroupState::sealedEpoch);
    }

    /** With a watchdog, the operator asks for the seal seconds before the votes expire, and so has no reason to respond when they do. */
    @Test
    void a_requested_seal_is_made_as_soon_as_the_vote_expires() throws IOException {
        assertThat(requestAfterPeerIsSilentFor(Duration.ofSeconds(20), 1).groups()).singleElement().returns(1L,
                SyncRequest.GroupState::sealedEpoch);
    }

    /** Lets time pass while a voter's long poll is pending, and returns the request with which the voter restarts it. */
    private SyncRequest requestAfterPeerIsSilentFor(Duration silence, long epochToSeal) throws IOException {
        var installation = new FakeInstallation();
        Files.writeString(dir.resolve("token"), "token");
        var loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        var now = new AtomicReference<>(Duration.ofMinutes(1));
        var requests = new CopyOnWriteArrayList<String>();
        var endpoint = new TlsServer.Endpoint("port", 0, "/agents",
                exchange -> requests.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)),
                Duration.ofMillis(100));
        try (var server = new TlsServer(endpoint, installation, installation, Clock.systemUTC());
                var active = new VotingService(VoterStateStore.open(dir.resolve("w1"), "w1"), now::get, loopback);
                var voter = new VotingService(VoterStateStore.open(dir.resolve("w2"), "w2"), now::get, loopback)) {
            Awaitility.await().until(server::hasCertificate);
            var peers = Map.of(active.self(), active.address(), voter.self(), voter.address());
            LongFunction<Assignment> assignment = epoch -> new Assignment(GROUP, "shop/db", "key", peers, 1,
                    Optional.empty(), false, epoch, Map.of(), Set.of());
            voter.assign(assignment.apply(0));
            active.assign(new Assignment(GROUP, "shop/db", "key", peers, 1, Optional.of(new VotingConfig(1,
                    List.of(active.self(), voter.self(), new Member("w3", 3)), LeaseTiming.of(Duration.ofSeconds(8)))),
                    false,
                    0, Map.of(), Set.of()));
            active.runRound();
            Awaitility.await().until(() -> voter.votedFor(GROUP).isPresent());
            voter.assign(assignment.apply(epochToSeal));
            var pods = new PodSupervisor(voter, new PermitStore(dir.resolve("permits"), System.out::println),
                    new ReleasedPodStore(dir.resolve("released")), new Host(dir, "boot-1",
                            now::get));
            try (var _ = new OperatorClient(List.of(URI.create("https://localhost:" + server.port() + "/agents")),
                    dir.resolve("token"), dir.resolve("ca.crt"), voter, pods, () -> NodeStorage.NONE,
                    new AssignmentStore(dir.resolve("duties")),
                    () -> {})) {
                Awaitility.await("the long poll is pending").until(() -> requests.size() == 1);

                now.set(now.get().plus(silence));

                Awaitility.await("the long poll is restarted").until(() -> requests.size() == 2);
                return SyncRequest.read(requests.getLast());
            }
        }
    }
}
