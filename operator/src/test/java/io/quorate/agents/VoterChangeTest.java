package io.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Given;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.state.AgentObservations;
import io.quorate.core.state.GroupState;
import io.quorate.core.state.Recorded;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.VotingConfig;
import io.quorate.wire.Assignment;
import io.quorate.wire.SyncRequest;
import io.quorate.wire.VotingConfigJson;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The active node w1 is lost before it learns of epoch 2, in which w4 votes instead of w3. */
class VoterChangeTest {

    private final GroupState state = Given.of("""
            group: {nodes: [w1, w2, w4]}
            record: {epoch: 2, claim: held w1, instances: [db-0 on w1], votes: {pods: [db-0], previous: [w1, w2, w3]}}
            """);
    private final String uid = state.declared().uid();
    private final GroupRecord record = ((Recorded.Present) state.recorded()).record();
    private final List<VotingConfig> configs = record.mandate().orElseThrow().configs();

    private Duration now = Duration.ZERO;
    private final AgentRegistry registry = new AgentRegistry(name -> "key of " + name,
            Optional.of(LeaseTiming.of(Duration.ofSeconds(8))), () -> now);

    @BeforeEach
    void runUnderThePreviousConfig() {
        registry.recordPlan(state);
        sync(1, new SyncRequest.GroupState(uid, "shop/orders-db", 1, VotingConfigJson.of(configs.getLast()), true,
                Set.of("db-0"), Set.of(), "w1", 0, true, Set.of()));
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void both_the_old_and_the_new_voters_must_seal(int last) {
        reportFreeVote(2, 2);
        reportFreeVote(last == 3 ? 4 : 3, 2);
        assertThat(observe().lease().sealableConfig()).isEmpty();
        assertThat(observe().lease().sealedConfig()).isEmpty();

        reportFreeVote(last, 0);
        assertThat(observe().availability().isolatedNodes()).containsExactly("w1");
        assertThat(observe().lease().sealableConfig()).contains(configs.getFirst());
        assertThat(observe().lease().sealedConfig()).isEmpty();

        reportFreeVote(last, 2);
        assertThat(observe().lease().sealedConfig()).contains(configs.getFirst());
    }

    @Test
    void a_former_voter_that_syncs_late_is_asked_to_seal() throws InterruptedException {
        registry.seal(uid, configs.getFirst());

        reportFreeVote(3, 0);

        assertThat(registry.await("w3", "", Duration.ZERO).assignments().values()).extracting(Assignment::epochToSeal)
                .containsExactly(2L);
    }

    private void reportFreeVote(int node, long sealedEpoch) {
        sync(node, new SyncRequest.GroupState(uid, "shop/orders-db", 2, null, false, Set.of(), Set.of(), "",
                sealedEpoch, null, Set.of()));
    }

    private void sync(int node, SyncRequest.GroupState group) {
        now = now.plusMillis(1);
        var _ = registry.recordSync("w" + node,
                new SyncRequest(node, "10.0.0." + node, 7412, "", List.of(group), null));
    }

    private AgentObservations observe() { return registry.observations(state.declared(), record); }
}
