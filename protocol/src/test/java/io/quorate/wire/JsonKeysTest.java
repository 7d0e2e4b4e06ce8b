package io.quorate.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.agents.VoteHealth;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import io.quorate.json.Json;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Pins the JSON that released operators and agents exchange and store. Operator and agents of different versions run side by side
 * during an upgrade, so renaming a Java member must not change a key.
 */
class JsonKeysTest {

    private static final Member N1 = new Member("n1", 11);
    private static final VotingConfig CONFIG = new VotingConfig(7,
            List.of(N1, new Member("n2", 22), new Member("n3", 33)), LeaseTiming.of(Duration.ofSeconds(6)));
    private static final String CONFIG_JSON = """
            {"epoch":7,"voters":[{"node":"n1","number":11},{"node":"n2","number":22},{"node":"n3","number":33}],\
            "hold":6000,"lock":8000}""";

    @Test
    void sync_request_keeps_its_keys() {
        var json = """
                {"number":11,"address":"10.0.0.1","port":7946,"known":"v1","groups":[{"uid":"uid","name":"shop/db",\
                "epoch":7,"licence":%s,"held":true,"guards":["p1"],"loose":["p2"],"vote":"n1","sealed":5,\
                "reaches":false,"revoked":["p3"]}],"trouble":"disk full"}""".formatted(CONFIG_JSON);
        var group = new SyncRequest.GroupState("uid", "shop/db", 7, VotingConfigJson.of(CONFIG), true, Set.of("p1"),
                Set.of("p2"), "n1", 5, false, Set.of("p3"));
        var request = new SyncRequest(11, "10.0.0.1", 7946, "v1", List.of(group), "disk full");

        assertThat(Json.write(request)).isEqualTo(json);
        assertThat(SyncRequest.read(json)).isEqualTo(request);
    }

    @Test
    void vote_health_keeps_its_keys_and_may_gain_others() {
        var json = """
                {"number":11,"address":"10.0.0.1","port":7946,"known":"v1","groups":[],\
                "health":{"permanent":["a"],"lossyPeers":["n2"],"lastGrantAgeMillis":{"b":8000},"sealsDespiteError":true}}""";
        var request = new SyncRequest(11, "10.0.0.1", 7946, "v1", List.of(), null, null,
                new VoteHealth(Set.of("a"), Set.of("n2"), Map.of("b", 8000L), true));

        assertThat(Json.write(request)).isEqualTo(json);
        assertThat(SyncRequest.read(json.replace("8000}", "8000},\"later\":1"))).isEqualTo(request);
    }

    @Test
    void sync_response_keeps_its_keys() {
        var json = """
                {"version":"v2","address":"10.1.2.3:8443","groups":[],"over":["a"],"gone":["b"]}""";
        var response = new SyncResponse("v2", "10.1.2.3:8443", List.of(), List.of("a"), List.of("b"));

        assertThat(Json.write(response)).isEqualTo(json);
        assertThat(SyncResponse.read(json)).isEqualTo(response);
    }

    @Test
    void assignment_keeps_its_keys() {
        var json = """
                {"schema":1,"group":"uid","name":"shop/db","key":"key",\
                "owners":[{"node":"n1","number":11,"address":"10.0.0.1","port":7946}],"epoch":7,"licence":%s,\
                "withdrawn":false,"sealed":5,"settled":{"4":"n2"},"pods":["p1"]}""".formatted(CONFIG_JSON);
        var assignment = new Assignment("uid", "shop/db", "key",
                Map.of(N1, new InetSocketAddress(InetAddress.ofLiteral("10.0.0.1"), 7946)), 7, Optional.of(CONFIG),
                false, 5, Map.of(4L, "n2"), Set.of("p1"));

        assertThat(AssignmentJson.write(assignment)).isEqualTo(json);
        assertThat(AssignmentJson.read(json)).isEqualTo(assignment);
    }
}
