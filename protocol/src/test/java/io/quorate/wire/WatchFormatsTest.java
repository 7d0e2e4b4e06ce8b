package io.quorate.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.state.NodeStorage;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import io.quorate.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The agents and guards of two versions share these files during an upgrade, and operators of both read the report. */
class WatchFormatsTest {

    @Test
    void a_watch_is_one_line() {
        var watch = new Watch(new Permit("uid", 7, "boot", Duration.ofMillis(1500), false), Duration.ofSeconds(5),
                true);
        var text = "5 stopped uid 7 boot 1500 runs\n";

        assertThat(watch.format()).isEqualTo(text);
        assertThat(Watch.parse(text)).contains(watch);
    }

    @Test
    void a_status_lists_its_mount_points_after_its_first_line() {
        var status = new WatchStatus("boot", 7, WatchStatus.Phase.STARTED, "in use", Set.of("/k/a b", "/k/c"));
        var text = "boot 7 STARTED in use\n/k/a b\n/k/c\n";

        assertThat(status.format()).isEqualTo(text);
        assertThat(WatchStatus.parse(text)).contains(status);
        assertThat(WatchStatus.parse(WatchStatus.first("boot").format())).contains(WatchStatus.first("boot"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "        ", "5 active uid 7 boot 15", "0 active uid 7 boot 1500 runs\n",
            "boot 7 STARTED \n", "boot 7 OTHER \n\n"})
    void a_partly_written_file_is_neither(String text) {
        assertThat(Watch.parse(text)).isEmpty();
        assertThat(WatchStatus.parse(text)).isEmpty();
    }

    @Test
    void the_storage_report_is_one_more_key_of_the_sync_request() {
        var storage = new NodeStorage(Optional.of(""), Map.of("/mnt/nas", "nfs4"),
                Map.of("p1", new NodeStorage.Pod(7, "boot", true, "in use", "/data")));
        var json = """
                {"number":11,"address":"10.0.0.1","port":7412,"known":"","groups":[],"storage":{"watchdog":"","networkMounts":{"/mnt/nas":"nfs4"},\
                "pods":{"p1":{"armedEpoch":7,"bootId":"boot","unmounted":true,"obstacle":"in use","networkPath":"/data"}}}}""";
        var request = new SyncRequest(11, "10.0.0.1", 7412, "", List.of(), null);

        assertThat(SyncRequest.read(Json.write(request.withStorage(storage)))).isEqualTo(SyncRequest.read(json));
        assertThat(SyncRequest.read(json).toReport("n1", Duration.ZERO).storage()).isEqualTo(storage);
        assertThat(request.withStorage(NodeStorage.NONE)).isEqualTo(request);
    }

    @Test
    void an_assignment_carries_the_watchdog_and_the_stopped_pods() {
        var voters = List.of(new Member("n1", 1), new Member("n2", 2), new Member("n3", 3));
        var config = new VotingConfig(7, voters,
                LeaseTiming.of(LeaseTiming.DEFAULT_HOLD).withWatchdog(Duration.ofSeconds(5)));
        var assignment = new Assignment("uid", "shop/db", "key", Map.of(), 7, Optional.of(config), false, 0, Map.of(),
                Set.of("p1"))
                .withStoppedPods(Set.of("p1"));

        var json = AssignmentJson.write(assignment);

        assertThat(json).contains("\"lock\":19819,\"watchdog\":5000", "\"stopped\":[\"p1\"]");
        assertThat(AssignmentJson.read(json)).isEqualTo(assignment);
    }
}
