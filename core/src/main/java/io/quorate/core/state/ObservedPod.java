package io.quorate.core.state;

import io.quorate.core.record.Instance;
import io.quorate.core.record.Machine;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A pod that matters to a group: it carries the group's label, or the record knows its uid.
 *
 * @param resource the part of the group that it is an instance of
 * @param node the node it is bound to, if it is
 * @param gate whether Quorate's gate still holds it
 * @param otherGates gates of others: Quorate opens only where its own is the last
 * @param held whether it carries the finalizer {@code quorate.io/stop-proof}
 * @param heldNow whether the finalizer was put on under the group's present record: otherwise the pod may have been
 *     admitted in one that was lost, and somebody may be about to open its gate
 * @param epoch the epoch stamped on it when its gate was opened for <em>this</em> group
 * @param deletedAt when the grace period of its deletion ends, by the operator's clock
 * @param forced whether it was deleted with grace 0 already
 * @param phaseByKubelet whether a kubelet stands behind the phase: it wrote it, or it wrote the status after whoever
 *     did (a kubelet that finds its own answer there already does not write it again)
 * @param notReadyFor how long the operator has seen it not ready; zero while it is, or waits at the gate
 * @param restarts how often its containers have been restarted in place, in sum
 * @param stale gated, and of a revision that its controller would not make any more
 * @param requests what it asks of a node, in thousandths of each resource's unit
 * @param aside gated, and not the one that the group runs: why, and what would help
 * @param awaited by whose finalizers its object is kept, beside Quorate's own
 * @param evicted whether it was deleted through the Eviction API
 */
public record ObservedPod(String resource, String name, String uid, String resourceVersion, Optional<String> node,
        boolean gate,
        List<String> otherGates, boolean held, boolean heldNow, OptionalLong epoch, Optional<Instant> deletedAt,
        boolean forced,
        Phase phase,
        boolean phaseByKubelet, List<ObservedContainer> containers, boolean ready,
        Duration notReadyFor, boolean unschedulable,
        String trouble,
        int restarts,
        boolean stale, Map<String, Long> requests, Optional<String> aside, List<String> awaited, boolean evicted) {

    /** Pod phase. */
    public enum Phase {
        PENDING, RUNNING, SUCCEEDED, FAILED, UNKNOWN
    }

    public ObservedPod {
        otherGates = List.copyOf(otherGates);
        containers = List.copyOf(containers);
        requests = Map.copyOf(requests);
        awaited = List.copyOf(awaited);
    }

    /** The same, deleted at another time. */
    public ObservedPod deletedAt(Instant end) {
        return new ObservedPod(resource, name, uid, resourceVersion, node, gate, otherGates, held, heldNow, epoch,
                Optional.of(end), forced, phase, phaseByKubelet, containers, ready, notReadyFor, unschedulable, trouble,
                restarts,
                stale, requests, aside, awaited, evicted);
    }

    /** The same, not ready for so long. */
    public ObservedPod notReadyFor(Duration time) {
        return new ObservedPod(resource, name, uid, resourceVersion, node, gate, otherGates, held, heldNow, epoch,
                deletedAt, forced, phase, phaseByKubelet, containers, ready, time, unschedulable, trouble, restarts,
                stale, requests, aside, awaited, evicted);
    }

    /** Returns a copy with another explanation of why the pod makes no progress. */
    public ObservedPod withTrouble(String explanation) {
        return new ObservedPod(resource, name, uid, resourceVersion, node, gate, otherGates, held, heldNow, epoch,
                deletedAt, forced,
                phase, phaseByKubelet, containers, ready, notReadyFor, unschedulable, explanation, restarts, stale,
                requests, aside,
                awaited, evicted);
    }

    /** The same at the gate, where the group does not run it. */
    public ObservedPod setAside(String why) {
        return new ObservedPod(resource, name, uid, resourceVersion, node, gate, otherGates, held, heldNow, epoch,
                deletedAt, forced, phase, phaseByKubelet, containers, ready, notReadyFor, unschedulable, trouble,
                restarts, stale, requests, Optional.of(why), awaited, evicted);
    }

    /** As the record knows it from before its gate opens. */
    public Instance admitted(String owner, Machine machine, long under, Instant now) {
        return new Instance(resource, uid, name, owner, machine, under, Instance.State.ADMITTED, now, Optional.empty(),
                restarts, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** The next one of the same template, as it waits at the gate. */
    public ObservedPod madeAgain() {
        return new ObservedPod(resource, name, uid, resourceVersion, Optional.empty(), true, List.of(), false, false,
                OptionalLong.empty(), Optional.empty(), false, Phase.PENDING, false, List.of(), false, Duration.ZERO,
                false, "", 0,
                false, requests, Optional.empty(), List.of(), false);
    }

    public boolean deleted() { return deletedAt.isPresent(); }

    /** Whether the group runs it, or is to run it. */
    public boolean wanted() {
        return !deleted() && !stale && aside.isEmpty();
    }

    /** Ended for good by its kubelet's word: no kubelet starts a pod again whose phase is terminal. */
    public boolean over() {
        return terminal() && phaseByKubelet && !containers.isEmpty()
                && containers.stream().allMatch(c -> c.state() == ObservedContainer.State.TERMINATED);
    }

    /** Nothing of it seems to run, and nobody can tell whose word that is. */
    public boolean endedByUnknown() {
        return terminal() && !phaseByKubelet && !containers.isEmpty() && containers.stream().allMatch(StopProof::over);
    }

    public boolean terminal() { return phase == Phase.SUCCEEDED || phase == Phase.FAILED; }
}
