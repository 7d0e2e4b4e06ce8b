package io.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Given;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.wire.PairKey;
import io.quorate.wire.SyncRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PairKeysTest {

    private static final String GROUP = "group-uid";

    private final AgentRegistry registry = new AgentRegistry(name -> "key of " + name,
            Optional.of(LeaseTiming.of(Duration.ofSeconds(8))));

    @BeforeEach
    void startGroup() {
        List.of(1, 2, 3).forEach(node -> sync(node, Set.of()));
        var state = Given.of(AssignmentPlannerTest.RUNNING);
        registry.recordPlan(state);
    }

    private void sync(int node, Set<String> withoutPairKeys) {
        registry.recordSync("w" + node,
                new SyncRequest(node, "10.0.0." + node, 7412, "", List.of(), null, withoutPairKeys));
    }

    private static Member member(int node) { return new Member("w" + node, node); }

    private Map<Member, PairKey> keysOf(int node) throws InterruptedException {
        return registry.await("w" + node, "", Duration.ZERO).assignments().get(GROUP).pairKeys();
    }

    @Test
    void two_members_share_a_key_that_the_third_does_not_get() throws InterruptedException {
        var key = keysOf(1).get(member(2));

        assertThat(key.exclusive()).isTrue();
        assertThat(keysOf(2)).containsEntry(member(1), key);
        assertThat(keysOf(3)).containsOnlyKeys(member(1), member(2)).doesNotContainValue(key);
    }

    @Test
    void the_group_key_is_accepted_only_from_an_agent_that_has_no_pair_keys() throws InterruptedException {
        registry.recordSync("w2", new SyncRequest(2, "10.0.0.2", 7412, "", List.of(), null));
        assertThat(keysOf(1).get(member(2)).exclusive()).as("an agent of 0.1.0").isFalse();
        assertThat(keysOf(1).get(member(3)).exclusive()).isTrue();

        sync(2, Set.of(GROUP));
        assertThat(keysOf(1).get(member(2)).exclusive()).as("upgraded, but the keys are not stored yet").isFalse();

        sync(2, Set.of("another-group"));
        assertThat(keysOf(1).get(member(2)).exclusive()).isTrue();
    }
}
