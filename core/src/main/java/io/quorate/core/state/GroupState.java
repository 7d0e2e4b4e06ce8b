package io.quorate.core.state;

import io.quorate.core.record.Contradiction;
import io.quorate.core.record.Lists;
import io.quorate.core.record.Workload;
import io.quorate.core.spec.Declaration;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * All that is known about one group, now included.
 *
 * @param now wall clock; written into records for people, and compared only with times from records and pods
 * @param downAfter the operator's setting: silence after which a node's own record says down
 * @param shownEpoch the epoch in the group's status, or of a group made anew the one that its pods show, 0 if none: the
 *            record must not be below it
 * @param nodes every owner, and every node of an instance that is not settled
 * @param pods every pod that carries the group's label or that the record knows
 * @param workloads by resource: what makes its pods; absent where no pod was found
 */
public record GroupState(Instant now, Duration downAfter, Declaration declared, long shownEpoch, Recorded recorded,
        Map<String, ObservedNode> nodes, List<ObservedPod> pods, Map<String, Workload> workloads,
        Surroundings surroundings) {

    public GroupState {
        nodes = Collections.unmodifiableMap(new TreeMap<>(nodes));
        pods = List.copyOf(pods);
        workloads = Map.copyOf(workloads);
    }

    /** A record that contradicts itself is as good as unreadable: nothing is decided on top of it. */
    public GroupState sensible() {
        return recorded instanceof Recorded.Present(var record, var _)
                ? Contradiction.in(record).map(c -> new GroupState(now, downAfter, declared, shownEpoch,
                        new Recorded.Unreadable("The group's record is inconsistent (" + c.part() + ": " + c.what()
                                + "). Nothing is started or stopped. " + Recorded.Unreadable.REMEDY),
                        nodes, pods, workloads, surroundings)).orElse(this)
                : this;
    }

    public GroupState with(Declaration next) {
        return new GroupState(now, downAfter, next, shownEpoch, recorded, nodes, pods, workloads, surroundings);
    }

    public GroupState withNodes(Map<String, ObservedNode> next) {
        return new GroupState(now, downAfter, declared, shownEpoch, recorded, next, pods, workloads, surroundings);
    }

    public GroupState with(Surroundings known) {
        return new GroupState(now, downAfter, declared, shownEpoch, recorded, nodes, pods, workloads, known);
    }

    /** The owner list that was taken over last; empty if none is known. */
    public List<String> committed() {
        return switch (recorded) {
            case Recorded.Present(var record, var _) -> record.owners();
            case Recorded.Absent(var owners) -> owners;
            case Recorded.Unreadable _ -> List.of();
        };
    }

    public Optional<ObservedPod> pod(String uid) {
        return Lists.find(pods, p -> p.uid().equals(uid));
    }

    public AgentObservations agents() { return surroundings.testimony(); }

    public ObservedNode node(String name) { return nodes.get(name); }

    /** What a node is to this group: its other nodes may know of a loss before the Lease tells. */
    public NodeHealth standing(String node) {
        var alone = nodes.get(node).standing(grace());
        return (alone.heard() || alone.unseen()) && !declared.failover().patient()
                && agents().availability().isolatedNodes().contains(node)
                        ? NodeHealth.APART
                        : alone;
    }

    public Workload workload(String resource) {
        return workloads.getOrDefault(resource, new Workload.None());
    }

    /** A group may wait longer than the operator, never shorter. */
    public Duration grace() {
        var declared = declared().failover().grace();
        return declared.compareTo(downAfter) > 0 ? declared : downAfter;
    }
}
