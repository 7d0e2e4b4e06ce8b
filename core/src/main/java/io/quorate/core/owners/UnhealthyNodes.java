package io.quorate.core.owners;

import io.quorate.core.reason.Reason;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Lists;
import io.quorate.core.record.ReleaseReason;
import io.quorate.core.state.GroupState;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.step.Refusal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Applies {@code spec.failover.unhealthyConditions}. An unhealthy owner still votes, and is the last resort: a group that is down gains
 * nothing by waiting for a healthy one.
 */
public final class UnhealthyNodes {

    /** A condition that follows the group from node to node is probably its own doing. Further moves wait, ever longer. */
    private static final int FREE_MOVES = 2;
    private static final Duration FIRST_WAIT = Duration.ofHours(1);
    private static final Duration MEMORY = Duration.ofDays(1);

    private UnhealthyNodes() {}

    static boolean isUnhealthy(GroupState state, String node) { return state.node(node).room().problem().isPresent(); }

    /** Returns why the node is unhealthy, if it is. */
    public static Optional<Refusal> refusal(ObservedNode node, String what) {
        return node.room().problem().map(problem -> Refusal.passing(what, Reason.NodeUnhealthy,
                "Node " + node.name() + " has the condition " + problem.condition() + "."));
    }

    /** Returns the owners with the unhealthy ones marked, and barred if the group runs on a healthy owner or could start on one. */
    static List<Owner> applyTo(List<Owner> owners, GroupState state, GroupRecord record) {
        if (!Lists.any(owners, owner -> isUnhealthy(state, owner.node()))) {
            return owners;
        }
        var runs = Lists.any(record.unsettled(),
                i -> state.pod(i.podUid()).filter(pod -> pod.ready() && !pod.deleted()).isPresent());
        var alternative = Lists.any(owners, owner -> !isUnhealthy(state, owner.node())
                && (owner.takeOver() == Owner.TakeOver.READY || (owner.takeOver() == Owner.TakeOver.ACTIVE && runs)));
        return owners.stream()
                .map(owner -> refusal(state.node(owner.node()), "")
                        .filter(_ -> owner.takeOver() == Owner.TakeOver.READY || owner.reason() == Reason.Claimed)
                        .map(why -> new Owner(owner.node(), owner.counted(),
                                alternative && owner.takeOver() == Owner.TakeOver.READY
                                        ? Owner.TakeOver.DELAYED
                                        : owner.takeOver(),
                                why.reason(), why.message()))
                        .orElse(owner))
                .toList();
    }

    /** Returns whether the node has been unhealthy for long enough to be given up. */
    public static boolean isDue(GroupState state, String node) {
        return state.node(node).room().problem().filter(problem -> !problem.leaveAt().isAfter(state.now())).isPresent();
    }

    /** Returns whether the group ought to leave its node. A Relocation to that node keeps it there. */
    public static boolean mustLeave(Situation s, String node) {
        return isDue(s.state(), node) && !Relocations.target(s.state(), node);
    }

    /** Returns why the group does not move from an unhealthy node to its successor. */
    public static Optional<Refusal> beforeMove(Situation s) {
        return s.successor().flatMap(next -> isUnhealthy(s.state(), next)
                ? Optional.of(Refusal.passing("Move", Reason.NodeUnhealthy, "No healthy owner can take over."))
                : FailureBackoff.of(s.state(), s.record(), next, "Move")).or(() -> backoff(s));
    }

    private static Optional<Refusal> backoff(Situation s) {
        var moves = Lists.filter(s.record().history(),
                decision -> decision.left().equals(Optional.of(ReleaseReason.NodeUnhealthy))
                        && decision.time().plus(MEMORY).isAfter(s.state().now()));
        if (moves.size() < FREE_MOVES) {
            return Optional.empty();
        }
        var until = moves.getFirst().time().plus(FIRST_WAIT.multipliedBy(1L << (moves.size() - FREE_MOVES)));
        return Optional.of(Refusal.until("Move", Reason.Flapping, "The group has left " + moves.size()
                + " unhealthy nodes within a day, so it stays until " + until + ". A Relocation moves it sooner.",
                until)).filter(_ -> until.isAfter(s.state().now()));
    }
}
