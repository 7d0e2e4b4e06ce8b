package io.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.quorate.core.Given;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.spec.Declaration;
import io.quorate.core.state.Recorded;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.json.Json;
import io.quorate.wire.Assignment;
import io.quorate.wire.SyncRequest;
import io.quorate.wire.SyncResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AgentSyncHandlerTest {

    private static final String REPORT = report();

    private final AgentRegistry book = new AgentRegistry(uid -> "key",
            Optional.of(LeaseTiming.of(Duration.ofSeconds(8))));
    private final AgentSyncHandler.Leader leader = new AgentSyncHandler.Leader() {
        @Override
        public void onAgentSync(boolean begins) {}

        @Override
        public AgentRegistry registry() { return book; }

        @Override
        public boolean isDeleted(String name, String uid) { return name.equals("shop/gone") && uid.equals("gone-uid"); }

        @Override
        public void enqueue(Declaration group) { throw new AssertionError(group.name()); }
    };
    private boolean leads = true;
    private HttpServer server;

    private static String report(SyncRequest.GroupState... knows) {
        return Json.write(new SyncRequest(1, "10.0.0.1", 7412, "", List.of(knows), null));
    }

    @BeforeEach
    void open() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/agents", new AgentSyncHandler(() -> Optional.of(leader).filter(_ -> leads),
                token -> Optional.of(token).filter(t -> t.startsWith("token of ")).map(t -> t.substring(9))));
        server.start();
        var state = Given.of("{group: {nodes: [w1, w2, w3]}, record: {epoch: 3, claim: held w1}}");
        book.updateGroup(state.declared(), ((Recorded.Present) state.recorded()).record());
    }

    @AfterEach
    void close() { server.stop(0); }

    private HttpResponse<String> ask(String token, String report) throws IOException, InterruptedException {
        try (var client = HttpClient.newHttpClient()) {
            return client.send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/agents"))
                            .header("Authorization", token).POST(BodyPublishers.ofString(report)).build(),
                    BodyHandlers.ofString());
        }
    }

    @Test
    void a_node_hears_of_its_own_groups_alone() throws Exception {
        var own = SyncResponse.read(ask("Bearer token of w1", REPORT).body());
        assertThat(own.assignments()).singleElement().returns("group-uid", Assignment::groupUid);

        assertThat(SyncResponse.read(ask("Bearer token of w9", REPORT).body()).assignments()).isEmpty();
    }

    /** A vote that is forgotten too early could be given twice. */
    @Test
    void a_node_keeps_what_it_knows_of_a_group_until_that_is_gone_or_went_on_without_it() throws Exception {
        var answer = SyncResponse.read(ask("Bearer token of w9", report(
                new SyncRequest.GroupState("group-uid", "shop/orders-db", 2, null, false, Set.of(), Set.of(), "", 0, null),
                new SyncRequest.GroupState("gone-uid", "shop/gone", 7, null, false, Set.of(), Set.of(), "", 0, null),
                new SyncRequest.GroupState("other-uid", "shop/not-looked-at-yet", 1, null, false, Set.of(), Set.of(), "",
                        0, null)))
                .body());
        assertThat(answer.unassignedGroups()).containsExactly("group-uid");
        assertThat(answer.deletedGroups()).containsExactly("gone-uid");

        assertThat(SyncResponse.read(ask("Bearer token of w9", report(
                new SyncRequest.GroupState("group-uid", "shop/orders-db", 3, null, false, Set.of(), Set.of(), "", 0, null)))
                .body()).unassignedGroups()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "token of w1", "Bearer somebody"})
    void who_is_no_agent_is_told_nothing(String token) throws Exception {
        assertThat(ask(token, REPORT)).returns(401, HttpResponse::statusCode);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{}", "[]", "{\"number\":1,\"address\":\"example.org\",\"port\":1,"
            + "\"known\":\"\",\"groups\":[]}",
            "{\"number\":1,\"address\":\"10.0.0.1\",\"port\":1,\"known\":\"\","
                    + "\"groups\":[null]}"})
    void what_is_no_report_is_refused_in_words(String report) throws Exception {
        assertThat(ask("Bearer token of w1", report)).returns(400, HttpResponse::statusCode)
                .satisfies(r -> assertThat(r.body()).startsWith("no report of an agent: "));
    }

    @Test
    void of_two_machines_with_one_name_the_first_speaks_for_the_node() throws Exception {
        var second = Json.write(new SyncRequest(2, "10.0.0.2", 7412, "", List.of(), null));
        ask("Bearer token of w1", REPORT);
        ask("Bearer token of w1", second);
        ask("Bearer token of w1", REPORT);

        assertThat(ask("Bearer token of w1", second)).returns(409, HttpResponse::statusCode).satisfies(
                r -> assertThat(r.body()).contains("10.0.0.1", "10.0.0.2", "are both called w1"));
        assertThat(book.await("w1", "", Duration.ZERO).assignments().get("group-uid").peers())
                .containsOnlyKeys(new Member("w1", 1));
        assertThat(book.observations("group-uid", GroupRecord.EMPTY.withOwners(List.of("w1"))).unavailableAgents().get("w1"))
                .contains("are both called w1");
    }

    @Test
    void a_replica_that_stands_by_sends_agents_on() throws Exception {
        leads = false;
        assertThat(ask("Bearer token of w1", REPORT)).returns(503, HttpResponse::statusCode);
    }
}
