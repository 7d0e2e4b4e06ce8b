package io.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.quorate.core.Given;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.spec.Declaration;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.json.Json;
import io.quorate.wire.Assignment;
import io.quorate.wire.SyncRequest;
import io.quorate.wire.SyncResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AgentSyncHandlerTest {

    private static final String REQUEST = requestBody();

    private final AgentRegistry registry = new AgentRegistry(uid -> "key",
            Optional.of(LeaseTiming.of(Duration.ofSeconds(8))));
    private final List<String> checkedTokens = new CopyOnWriteArrayList<>();
    private final List<String> enqueued = new CopyOnWriteArrayList<>();
    private final AgentSyncHandler.Leader leader = new AgentSyncHandler.Leader() {
        @Override
        public void onAgentAvailable(String node) {}
        @Override
        public void onFreeze(Declaration group, String node) {}

        @Override
        public void onAgentSync(boolean agentStarted) {}

        @Override
        public AgentRegistry registry() { return registry; }

        @Override
        public boolean isDeleted(String name, String uid) { return name.equals("shop/gone") && uid.equals("gone-uid"); }

        @Override
        public void enqueue(Declaration group) { enqueued.add(group.name()); }
    };
    private boolean isLeader = true;
    private HttpServer server;

    private static String requestBody(SyncRequest.GroupState... groups) {
        return Json.write(new SyncRequest(1, "10.0.0.1", 7412, "", List.of(groups), null));
    }

    @BeforeEach
    void open() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/agents", new AgentSyncHandler(() -> Optional.of(leader).filter(_ -> isLeader),
                token -> Optional.of(token).filter(checkedTokens::add).filter(t -> t.startsWith("token of "))
                        .map(t -> t.substring(9))));
        server.start();
        var state = Given.of("{group: {nodes: [w1, w2, w3]}, record: {epoch: 3, claim: held w1}}");
        registry.recordPlan(state);
    }

    @AfterEach
    void close() { server.stop(0); }

    private HttpResponse<String> post(String token, String body) throws IOException, InterruptedException {
        try (var client = HttpClient.newHttpClient()) {
            return client.send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/agents"))
                            .header("Authorization", token).POST(BodyPublishers.ofString(body)).build(),
                    BodyHandlers.ofString());
        }
    }

    @Test
    void agent_receives_only_the_assignments_of_its_node() throws Exception {
        var own = SyncResponse.read(post("Bearer token of w1", REQUEST).body());
        assertThat(own.assignments()).singleElement().returns("group-uid", Assignment::groupUid);

        assertThat(SyncResponse.read(post("Bearer token of w9", REQUEST).body()).assignments()).isEmpty();
    }

    @Test
    void ending_the_polls_releases_an_agent_that_waits_for_a_change() throws Exception {
        var version = SyncResponse.read(post("Bearer token of w1", REQUEST).body()).version();
        var poll = new FutureTask<>(() -> post("Bearer token of w1",
                Json.write(new SyncRequest(1, "10.0.0.1", 7412, version, List.of(), null))));
        Thread.startVirtualThread(poll);

        // The poll would last until the startup grace period of ten seconds ends.
        await().atMost(Duration.ofSeconds(5)).until(() -> {
            registry.endPolls();
            return poll.isDone();
        });

        assertThat(SyncResponse.read(poll.get().body()).version()).isEqualTo(version);
    }

    @Test
    void a_running_group_is_enqueued_only_when_one_of_its_own_agents_starts_to_sync() throws Exception {
        post("Bearer token of w9", REQUEST);
        assertThat(enqueued).isEmpty();

        post("Bearer token of w1", REQUEST);
        assertThat(enqueued).containsExactly("orders-db");
    }

    /** A vote that is deleted too early could be granted twice. */
    @Test
    void agent_keeps_its_state_until_the_group_is_deleted_or_has_a_higher_epoch_without_it() throws Exception {
        var response = SyncResponse.read(post("Bearer token of w9", requestBody(
                new SyncRequest.GroupState("group-uid", "shop/orders-db", 2, null, false, Set.of(), Set.of(), "", 0,
                        null, Set.of()),
                new SyncRequest.GroupState("gone-uid", "shop/gone", 7, null, false, Set.of(), Set.of(), "", 0, null,
                        Set.of()),
                new SyncRequest.GroupState("other-uid", "shop/not-reconciled-yet", 1, null, false, Set.of(), Set.of(),
                        "",
                        0, null, Set.of())))
                .body());
        assertThat(response.unassignedGroups()).containsExactly("group-uid");
        assertThat(response.deletedGroups()).containsExactly("gone-uid");

        assertThat(SyncResponse.read(post("Bearer token of w9", requestBody(
                new SyncRequest.GroupState("group-uid", "shop/orders-db", 3, null, false, Set.of(), Set.of(), "", 0,
                        null, Set.of())))
                .body()).unassignedGroups()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "token of w1", "Bearer somebody"})
    void request_without_an_agent_token_is_unauthorized(String token) throws Exception {
        assertThat(post(token, REQUEST)).returns(401, HttpResponse::statusCode);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{}", "[]", "{\"number\":1,\"address\":\"example.org\",\"port\":1,"
            + "\"known\":\"\",\"groups\":[]}",
            "{\"number\":1,\"address\":\"10.0.0.1\",\"port\":1,\"known\":\"\","
                    + "\"groups\":[null]}"})
    void invalid_body_is_rejected_with_a_reason(String body) throws Exception {
        assertThat(post("Bearer token of w1", body)).returns(400, HttpResponse::statusCode)
                .satisfies(r -> assertThat(r.body())
                        .startsWith("The request is rejected because its body is not a valid sync request: "));
    }

    @Test
    void first_of_two_machines_with_the_same_name_represents_the_node() throws Exception {
        var second = Json.write(new SyncRequest(2, "10.0.0.2", 7412, "", List.of(), null));
        post("Bearer token of w1", REQUEST);
        post("Bearer token of w1", second);
        post("Bearer token of w1", REQUEST);

        assertThat(post("Bearer token of w1", second)).returns(409, HttpResponse::statusCode).satisfies(
                r -> assertThat(r.body()).contains("10.0.0.1", "10.0.0.2", "both use the node name w1"));
        assertThat(registry.await("w1", "", Duration.ZERO).assignments().get("group-uid").peers())
                .containsOnlyKeys(new Member("w1", 1));
        assertThat(registry
                .observations(Given.of(AssignmentPlannerTest.RUNNING).declared(),
                        GroupRecord.EMPTY.withOwners(List.of("w1")))
                .availability()
                .unavailable()
                .get("w1"))
                .contains("both use the node name w1");
    }

    @Test
    void standby_replica_responds_with_503_and_then_verifies_the_token_for_its_takeover() throws Exception {
        isLeader = false;
        assertThat(post("Bearer token of w1", REQUEST)).returns(503, HttpResponse::statusCode);
        Awaitility.await().until(() -> checkedTokens.contains("token of w1"));
    }

    @ParameterizedTest
    @CsvSource({"true, 401", "false, 503"})
    void unauthenticated_request_is_rejected_before_its_body_arrives(boolean leads, int status) throws IOException {
        isLeader = leads;
        try (var client = new Socket(InetAddress.getLoopbackAddress(), server.getAddress().getPort())) {
            client.setSoTimeout(10_000);
            client.getOutputStream()
                    .write("POST /agents HTTP/1.1\r\nAuthorization: Bearer wrong\r\nContent-Length: 1000000\r\n\r\n"
                            .getBytes(StandardCharsets.US_ASCII));

            assertThat(client.getInputStream().readNBytes(12)).asString(StandardCharsets.US_ASCII)
                    .isEqualTo("HTTP/1.1 " + status);
        }
    }
}
