package io.quorate.agents;

import io.quorate.core.Given;
import io.quorate.core.spec.Declaration;
import io.quorate.core.state.AgentObservations;
import io.quorate.core.state.GroupState;
import io.quorate.core.state.Recorded;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import io.quorate.wire.SyncRequest;
import io.quorate.wire.VotingConfigJson;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A registry with a manual clock, and the reports of three agents about one group. */
abstract class AgentRegistryFixture {

    static final String GROUP = "group-uid";
    private static final LeaseTiming TIMING = LeaseTiming.of(Duration.ofSeconds(8));
    static final VotingConfig CONFIG = new VotingConfig(2,
            Stream.of(1, 2, 3).map(n -> new Member("w" + n, n)).toList(), TIMING);

    Duration now = Duration.ZERO;
    final AgentRegistry registry = new AgentRegistry(uid -> "key of " + uid, Optional.of(TIMING), () -> now);

    /** Reads the observations and records a plan that used them, as the reconcile loop does. */
    AgentObservations reconcile(String given) {
        var state = read(given);
        registry.recordPlan(state);
        return state.agents();
    }

    GroupState read(String given) {
        var state = Given.of(given);
        var observations = registry.observations(state.declared(), ((Recorded.Present) state.recorded()).record());
        return state.with(state.surroundings().withTestimony(observations));
    }

    void sync(int node) { sync(node, List.of()); }

    List<Declaration> sync(int node, List<SyncRequest.GroupState> groups) {
        now = now.plusMillis(1);
        return registry.recordSync("w" + node, new SyncRequest(node, "10.0.0." + node, 7412, "", groups, null));
    }

    static SyncRequest.GroupState holderState(boolean leaseHeld, String... guardedPods) {
        return new SyncRequest.GroupState(GROUP, "shop/orders-db", 2, VotingConfigJson.of(CONFIG), leaseHeld,
                Set.of(guardedPods),
                Set.of(), "w1", 0, true, Set.of());
    }

    /** The active node still has its lease, but no majority responds. */
    static SyncRequest.GroupState partitionedHolderState() {
        return new SyncRequest.GroupState(GROUP, "shop/orders-db", 2, VotingConfigJson.of(CONFIG), true, Set.of("db-0"),
                Set.of(), "w1", 0, false, Set.of());
    }

    static SyncRequest.GroupState voterState(boolean free, long sealedEpoch) {
        return voterState(2, free ? "" : "w1", sealedEpoch);
    }

    static SyncRequest.GroupState voterState(long epoch, String node, long sealedEpoch) {
        return new SyncRequest.GroupState(GROUP, "shop/orders-db", epoch, null, false, Set.of(), Set.of(), node,
                sealedEpoch,
                null, Set.of());
    }

    LongPollSlot.Snapshot assignmentsOf(int node) throws InterruptedException {
        return registry.await("w" + node, "", Duration.ZERO);
    }
}
