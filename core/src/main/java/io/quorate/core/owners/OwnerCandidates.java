package io.quorate.core.owners;

import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Lists;
import io.quorate.core.record.ReleaseReason;
import io.quorate.core.state.Agents;
import io.quorate.core.state.GroupState;
import io.quorate.core.state.NodeHealth;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.state.PoolNodes.PoolNode;
import io.quorate.core.state.Recorded;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;

/** Ranks the nodes that could become owners of a group that selects them by label. */
public final class OwnerCandidates {
    private OwnerCandidates() {}

    /** Returns the state with the list in force as the declared one. A group that has none yet gets the best candidates, or no list. */
    static GroupState withOwners(GroupState state) {
        var pool = state.declared().pool();
        if (pool.isEmpty() || state.recorded() instanceof Recorded.Unreadable) {
            return state;
        }
        if (!state.committed().isEmpty()) {
            return state.with(state.declared().withNodes(state.committed()));
        }
        var first = extend(state, GroupRecord.EMPTY, List.of(), List.of(), pool.get().count());
        return state.with(state.declared().withNodes(first.size() == pool.get().count() ? first : List.of()));
    }

    /**
     * Appends the best candidates to a list, until it has the given size or none is left.
     *
     * @param current the owners, which are not candidates
     * @param staying those of them that stay
     */
    static List<String> extend(GroupState state, GroupRecord record, List<String> current, List<String> staying,
            int size) {
        var candidates = new ArrayList<>(of(state, current));
        var list = new ArrayList<>(staying);
        while (list.size() < size && !candidates.isEmpty()) {
            var best = Collections.min(candidates, ranking(state, record, list));
            candidates.remove(best);
            list.add(best);
        }
        return List.copyOf(list);
    }

    /** Returns the candidates by name. A node on which the workload runs already is one even if it is cordoned, so that it is adopted. */
    static List<String> of(GroupState state, List<String> owners) {
        return state.surroundings().pool().nodes().keySet().stream()
                .filter(n -> !owners.contains(n) && facts(state, n).matches() && state.standing(n) == NodeHealth.ONLINE)
                .filter(n -> runsWorkload(state, n) || isAvailable(state, n)).sorted().toList();
    }

    private static boolean isAvailable(GroupState state, String node) {
        return !facts(state, node).leaving()
                && Succession.unfit(state, state.node(node)).filter(unfit -> !isOutdatedFence(unfit, state.node(node)))
                        .isEmpty()
                && (facts(state, node).agent() == Agents.Presence.CONNECTED
                        || !state.surroundings().podHasAgentVolume());
    }

    /** Only the groups that list a node update its record, so that of a former owner may still name a fence that has failed or is gone. */
    private static boolean isOutdatedFence(Unfit unfit, ObservedNode node) {
        return unfit.why() == ReleaseReason.Fenced && node.fencedNow().isEmpty();
    }

    static boolean runsWorkload(GroupState state, String node) {
        return Lists.any(state.pods(), p -> p.node().filter(node::equals).isPresent() && !p.deleted() && !p.terminal());
    }

    /** Returns whether the group could start on the node if it were an owner. */
    static boolean canRun(GroupState state, GroupRecord record, String node) {
        return !UnhealthyNodes.isUnhealthy(state, node)
                && !Succession.of(state, record, List.of(node)).getFirst().barred();
    }

    /** Returns how many nodes of the list share the node's value of {@code spreadBy}. */
    static long neighbours(GroupState state, List<String> list, String node) {
        return list.stream().map(state.surroundings().pool().nodes()::get)
                .filter(other -> other != null && other.domain().equals(facts(state, node).domain())).count();
    }

    /**
     * Being able to run the group outranks the spread: with a zonal volume, owners in other zones could only vote. The spread outranks what the
     * pod prefers, because a group whose owners are all in the preferred zone would not survive its loss.
     */
    private static Comparator<String> ranking(GroupState state, GroupRecord record, List<String> list) {

        return Comparator.<String, Boolean>comparing(n -> !runsWorkload(state, n))
                .thenComparing(n -> !canRun(state, record, n))
                .thenComparing(n -> facts(state, n).agent())
                .thenComparing(n -> FailureBackoff.of(state, record, n, "").isPresent())
                .thenComparing(n -> !state.node(n).room().softTaints().isEmpty())
                .thenComparingLong(n -> neighbours(state, list, n))
                .thenComparing(n -> state.node(n).room().preference())
                .thenComparingLong(n -> tieBreaker(state.declared().uid(), n));
    }

    /** Returns a hash on which all operators agree, and that spreads the groups of a pool over its nodes. */
    public static long tieBreaker(String groupUid, String node) {
        return UUID.nameUUIDFromBytes((groupUid + "/" + node).getBytes(StandardCharsets.UTF_8))
                .getMostSignificantBits();
    }

    private static PoolNode facts(GroupState state, String node) {
        return state.surroundings().pool().nodes().get(node);
    }
}
