package io.quorate.core.forecast;

import io.quorate.core.state.GroupState;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * One group as it is before an outage.
 *
 * @param blocksDrain whether an eviction waits while no other owner can take over
 * @param doubt why the state may differ from what the operator sees. Nothing is predicted for such a group
 * @param risk what might keep the group from leaving its node or from starting, although the planner would let it
 * @param withQuorumAnswers evaluates {@code spec.quorum.expression} for the nodes that are online in a changed state
 */
public record Baseline(GroupState state, boolean blocksDrain, Optional<String> doubt,
        Function<Outage, Optional<String>> risk,
        UnaryOperator<GroupState> withQuorumAnswers) {

    String key() { return state.declared().key(); }
}
