package io.quorate.core.owners;

import io.quorate.core.reason.Reason;
import io.quorate.core.record.Lists;
import io.quorate.core.record.NodeRecord;
import io.quorate.core.state.Agents;
import io.quorate.core.state.NodeHealth;
import io.quorate.core.state.Preference;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** An owner that a group with {@code spec.owners} should replace, and why. */
public record Vacancy(String node, Cause cause) {
    /** The reasons for which an owner cannot take over, and another node might. */
    private static final Set<Reason> OBSTACLES = Set.of(Reason.NotSchedulable, Reason.NoRoom, Reason.GroupIsThere);

    /** The causes, the most urgent first. */
    public enum Cause {
        DELETED("no longer exists"), DOWN("is down"), LEAVING("is about to be removed"), CORDONED(
                "is cordoned"), NO_AGENT("has no working agent"), UNMATCHED("does not match the selector"),
        /** The owner still votes, so only a node that can run the group replaces it. */
        CANNOT_RUN("cannot run the group"),
        /** Only a node that the pod prefers replaces the owner. */
        LESS_PREFERRED("does not satisfy all of the pod's preferences");

        private final String predicate;

        Cause(String predicate) { this.predicate = predicate; }
    }

    /** Returns the vacancies, the most urgent first. An owner that is in use is none: replacing a node never proves a stop. */
    static List<Vacancy> of(Situation s) {
        return s.owners().stream().filter(owner -> !s.record().uses(owner.node()))
                .flatMap(owner -> cause(s, owner).map(cause -> new Vacancy(owner.node(), cause)).stream())
                .sorted(Comparator.comparing(Vacancy::cause)).toList();
    }

    private static Optional<Cause> cause(Situation s, Owner owner) {
        var node = s.state().node(owner.node());
        if (!node.exists()) {
            return Optional.of(Cause.DELETED);
        }
        if (deadline(s, owner.node()).filter(at -> !at.isAfter(s.state().now())).isPresent()) {
            return Optional.of(Cause.DOWN);
        }
        var facts = s.state().surroundings().pool().nodes().get(owner.node());
        if (facts.leaving()) {
            return Optional.of(Cause.LEAVING);
        }
        if (node.cordoned()) {
            return Optional.of(Cause.CORDONED);
        }
        if (!facts.matches()) {
            return Optional.of(Cause.UNMATCHED);
        }
        if (owner.counted() && facts.agent() == Agents.Presence.MISSING
                && s.state().surroundings().podHasAgentVolume()) {
            return Optional.of(Cause.NO_AGENT);
        }
        return Optional.of(Cause.CANNOT_RUN).filter(
                _ -> isUseless(s, owner) || hasRejected(s, owner) || UnhealthyNodes.isDue(s.state(), owner.node()))
                .or(() -> Optional.of(Cause.LESS_PREFERRED)
                        .filter(_ -> Preference.MET.isBetterThan(relevant(s, node.room().preference()))));
    }

    /** Returns the part of a node's preference for which an owner is replaced. */
    public static Preference relevant(Situation s, Preference preference) {
        return s.record().claim().isEmpty() || preference.peers() == 0
                ? preference
                : new Preference(preference.unmet(), 0);
    }

    /** Returns whether the last node of the list is worth taking in place of this owner. */
    boolean isFilledBy(Situation s, List<String> list) {
        var state = s.state();
        var candidate = list.getLast();
        var staying = list.subList(0, list.size() - 1);
        return switch (cause) {
            case CANNOT_RUN -> OwnerCandidates.canRun(state, s.record(), candidate);
            case LESS_PREFERRED -> OwnerCandidates.canRun(state, s.record(), candidate)
                    && relevant(s, state.node(candidate).room().preference())
                            .isBetterThan(relevant(s, state.node(node).room().preference()))
                    && OwnerCandidates.neighbours(state, staying, candidate) <= OwnerCandidates.neighbours(state,
                            staying, node);
            case DELETED, DOWN, LEAVING, CORDONED, NO_AGENT, UNMATCHED -> true;
        };
    }

    /** Many rejections in a short time suggest that all nodes would do the same, so the group does not try the whole pool. */
    private static boolean hasRejected(Situation s, Owner owner) {
        var rejections = s.record().rejections(s.state().now());
        return rejections.size() <= 2 * OwnerSelection.count(s)
                && Lists.any(rejections, rejection -> rejection.node().equals(owner.node()));
    }

    /** Labels and volumes rarely change. Taints and free capacity do, so they count only while no owner can take over. */
    private static boolean isUseless(Situation s, Owner owner) {
        return OBSTACLES.contains(owner.reason())
                && (s.state().node(owner.node()).room().hasLastingBarrier() || s.successor().isEmpty());
    }

    /** Returns when an owner that is down becomes a vacancy. */
    public static Optional<Instant> deadline(Situation s, String node) {
        var standing = s.state().standing(node);
        return s.declared().pool().filter(_ -> standing == NodeHealth.SILENT || standing == NodeHealth.NOT_READY)
                .flatMap(pool -> s.state().node(node).record().filter(r -> r.recovery() == NodeRecord.Recovery.DOWN)
                        .map(r -> r.since().plus(pool.replaceAfter())));
    }

    String describe() { return node + " " + cause.predicate; }
}
