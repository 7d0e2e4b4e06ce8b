package io.quorate.agent.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import io.quorate.wire.Assignment;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AssignmentStoreTest {

    private static final Member W1 = new Member("w1", 1);
    private static final Member W2 = new Member("w2", 2);
    private static final Member W3 = new Member("w3", 3);
    private static final Assignment RUNS = new Assignment("3f0c", "shop/orders-db", "secret",
            Map.of(W1, at("10.0.0.1"), W2, at("10.0.0.2"), W3, at("fd00::3")), 7,
            Optional.of(new VotingConfig(7, List.of(W1, W2, W3), LeaseTiming.of(Duration.ofSeconds(8)))), false, 0,
            Map.of(),
            Set.of("a", "b"));
    private static final Assignment VOTES = new Assignment("4a11", "shop/cart-db", "other", Map.of(W1, at("10.0.0.1")),
            3,
            Optional.empty(), false, 2, Map.of(), Set.of());

    @TempDir
    Path dir;

    private AssignmentStore duties;

    private static InetSocketAddress at(String address) {
        return new InetSocketAddress(InetAddress.ofLiteral(address), 7412);
    }

    @BeforeEach
    void two_groups() throws IOException {
        duties = new AssignmentStore(dir.resolve("duties"));
        duties.put(RUNS);
        duties.put(VOTES);
    }

    @Test
    void what_was_told_is_told_once_and_again_after_a_start() throws IOException {
        assertThat(duties.pollChanges().updated()).containsExactlyInAnyOrder(RUNS, VOTES);
        assertThat(duties.pollChanges()).isEqualTo(new AssignmentStore.Changes(List.of(), Set.of()));

        assertThat(new AssignmentStore(dir.resolve("duties")).pollChanges().updated()).containsExactlyInAnyOrder(RUNS, VOTES);
    }

    @Test
    void the_disk_is_read_only_once_something_was_written() throws IOException {
        duties.pollChanges();
        Files.delete(dir.resolve("duties").resolve(VOTES.groupUid()));
        assertThat(duties.pollChanges().removed()).isEmpty();

        var next = new Assignment(VOTES.groupUid(), VOTES.name(), VOTES.key(), VOTES.peers(), 4, Optional.empty(), false,
                2,
                Map.of(), Set.of());
        duties.put(next);

        assertThat(duties.pollChanges().updated()).containsExactly(next);
    }

    @Test
    void a_group_that_is_gone_is_told_of_once() throws IOException {
        duties.pollChanges();
        duties.remove(RUNS.groupUid());

        assertThat(duties.pollChanges()).isEqualTo(new AssignmentStore.Changes(List.of(), Set.of(RUNS.groupUid())));
        assertThat(duties.pollChanges().removed()).isEmpty();
    }

    @Test
    void what_could_not_be_written_down_is_news_again() throws IOException {
        duties.pollChanges();
        duties.redeliver(VOTES.groupUid());

        assertThat(duties.pollChanges().updated()).containsExactly(VOTES);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{}", "{\"schema\":2}", "[]",
            "{\"schema\":1,\"group\":\"3f0c\",\"key\":\"k\",\"epoch\":1,\"pods\":[]}",
            "{\"schema\":1,\"group\":\"3f0c\",\"key\":\"k\",\"epoch\":1,\"pods\":[],"
                    + "\"owners\":[{\"node\":\"w1\",\"number\":1,\"address\":\"example.org\",\"port\":1}]}",
            "{\"schema\":1,\"group\":\"3f0c\",\"name\":\"a/b\",\"key\":\"k\",\"epoch\":1,\"pods\":[],"
                    + "\"owners\":[{\"node\":\"w1\",\"number\":1,\"port\":1}]}",
            "{\"schema\":1,\"group\":\"3f0c\",\"name\":\"a/b\",\"key\":\"k\",\"epoch\":1,\"pods\":[],\"owners\":[],"
                    + "\"licence\":{\"epoch\":1}}"})
    void what_is_broken_spoils_no_other_group(String broken) throws IOException {
        Files.writeString(dir.resolve("duties").resolve(RUNS.groupUid()), broken);

        assertThat(duties.pollChanges()).isEqualTo(new AssignmentStore.Changes(List.of(VOTES), Set.of()));
    }
}
