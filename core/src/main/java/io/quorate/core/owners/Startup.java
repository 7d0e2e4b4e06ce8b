package io.quorate.core.owners;

import io.quorate.core.reason.Reason;
import io.quorate.core.record.Claim;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.NodeRecord;
import io.quorate.core.record.ReleaseReason;
import io.quorate.core.spec.StartupPolicy;
import io.quorate.core.state.GroupState;
import io.quorate.core.state.NodeHealth;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.step.Refusal;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Where and when a group starts that was not running. */
public final class Startup {

    private Startup() {}

    /** Whether the next claim is a start-up: at first, after a stop by hand, after a suspension. */
    static boolean next(GroupRecord record) {
        return record.claim().isEmpty()
                || record.claim().filter(
                        c -> c.state() == Claim.State.RELEASED && c.left().filter(ReleaseReason::atRest).isPresent())
                        .isPresent();
    }

    /** Whether some owners are still waited for. */
    public static Optional<Refusal> settling(Situation s) {
        if (next(s.record())) {
            return allOwners(s).or(() -> earlierOwners(s, s.list()));
        }
        return s.record().claim().flatMap(Claim::left).flatMap(why -> beforeMove(s, why));
    }

    /**
     * Why a move for this reason waits for an earlier owner. A planned move keeps to the order of the owners, as a start does.
     * A move off a node that has failed, or is about to be rebooted, takes the first owner that is known to be online.
     */
    public static Optional<Refusal> beforeMove(Situation s, ReleaseReason why) {
        var requested = s.successor().filter(n -> Relocations.target(s.state(), n)).isPresent();
        if (!why.moved() || why == ReleaseReason.Remediation || requested) {
            return Optional.empty();
        }
        var from = s.record().claim().orElseThrow().node();
        return earlierOwners(s, s.list().stream().filter(n -> !n.equals(from)).toList());
    }

    private static Optional<Refusal> allOwners(Situation s) {
        var policy = s.declared().startup();
        var missing = s.quorum().missing();
        if (policy.kind() != StartupPolicy.Kind.ALL_OWNERS || missing.isEmpty()) {
            return Optional.empty();
        }
        var over = enough(s).filter(s.record().since()::isBefore).orElse(s.record().since()).plus(policy.settling());
        return over.isAfter(s.state().now())
                ? Optional.of(Refusal.until("Start", Reason.Settling,
                        "The group waits until " + over + " for all owners to come online. Missing: "
                                + String.join(", ", missing) + ".",
                        over))
                : Optional.empty();
    }

    /**
     * Of an operator that has just come up, nodes are heard of one after the other: the order of the list must not be
     * that of the first renewals. How it is with a node is known once it has renewed, or is down.
     */
    private static Optional<Refusal> earlierOwners(Situation s, List<String> owners) {
        var earlier = s.successor().stream().flatMap(first -> owners.stream().takeWhile(n -> !n.equals(first)))
                .filter(n -> s.state().standing(n) == NodeHealth.UNPROVEN).toList();
        return earlier.isEmpty()
                ? Optional.empty()
                : Optional.of(Refusal.of("Start", Reason.Settling,
                        "The group waits for a first heartbeat from owners earlier in its list: "
                                + String.join(", ", earlier) + "."));
    }

    /**
     * When enough of the owners that are online had come up. After a power failure the rest is given its time from then
     * on; who comes later prolongs nothing.
     */
    private static Optional<Instant> enough(Situation s) {
        var up = s.list().stream().filter(s::online).flatMap(n -> s.state().node(n).record().stream())
                .map(NodeRecord::since).sorted().toList();
        var witness = s.quorum().online() - up.size();
        var needed = s.quorum().needed() == 0 ? up.size() : Math.max(1, s.quorum().needed() - witness);
        return up.stream().limit(needed).max(Comparator.naturalOrder());
    }

    /** Under {@code HomeNode}: why not on this owner. */
    static Optional<Refusal> bar(GroupState state, GroupRecord record, ObservedNode node) {
        var declared = state.declared();
        return declared.startup().kind() == StartupPolicy.Kind.HOME_NODE && next(record)
                && !node.name().equals(declared.home())
                        ? Optional.of(
                                Refusal.on(node.name(), Reason.NotHome,
                                        "Node " + node.name() + " is excluded: the group starts only on its home node "
                                                + declared.home() + "."))
                        : Optional.empty();
    }
}
