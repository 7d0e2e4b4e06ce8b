package io.quorate.observe.workload;

import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.quorate.core.state.ObservedContainer;
import io.quorate.core.state.ObservedPod;
import io.quorate.port.ApiReader;
import io.quorate.port.objects.StatusWriters;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides whether a failed pod that a workload left behind before it joined the group can be ignored.
 *
 * <p>
 * A kubelet reports no terminated containers for a pod that it has rejected, and sometimes none for an evicted one. After a restart
 * it can also reject a pod that is still running, and kills the containers only in its next cleanup, a few seconds later. Such a pod
 * has therefore ended once its kubelet has kept renewing its Lease for a while after reporting the failure.
 */
public final class LeftoverPods {

    private static final Duration CLEANUP_TIME = Duration.ofSeconds(30);

    /** The latest known Lease renewal of each node. One read serves all pods of a node, and is not repeated once it suffices. */
    private final Map<String, Instant> renewals = new ConcurrentHashMap<>();

    /** Returns whether the kubelet has reported the pod's end, whether or not it is proven. */
    public static boolean isFailed(ObservedPod pod) {
        return pod.terminal() && pod.phaseByKubelet() && pod.node().isPresent()
                && pod.containers().stream().noneMatch(c -> c.state() == ObservedContainer.State.RUNNING);
    }

    /** Returns whether no container of the pod runs or will run again. */
    public boolean hasEnded(ApiReader api, Pod pod, ObservedPod observed) {
        if (observed.over() || !isFailed(observed)) {
            return observed.over();
        }
        return StatusWriters.of(pod).filter(StatusWriters::ownsPhase).map(ManagedFieldsEntry::getTime)
                .filter(Objects::nonNull)
                .map(Instant::parse).max(Comparator.naturalOrder())
                .filter(failed -> hasRenewedSince(api, observed.node().orElseThrow(), failed.plus(CLEANUP_TIME)))
                .isPresent();
    }

    private boolean hasRenewedSince(ApiReader api, String node, Instant time) {
        if (renewals.getOrDefault(node, Instant.MIN).isBefore(time)) {
            api.nodeLease(node).map(Lease::getSpec).map(LeaseSpec::getRenewTime)
                    .ifPresent(at -> renewals.put(node, at.toInstant()));
        }
        return !renewals.getOrDefault(node, Instant.MIN).isBefore(time);
    }

    /** Explains why the group waits for a failed pod that has not provably ended. */
    public static String explain(Pod pod) {
        var name = pod.getMetadata().getName();
        var node = pod.getSpec().getNodeName();
        return "its pod " + name + " has failed on " + node
                + ", but may still have containers; the group starts once that kubelet has run for "
                + CLEANUP_TIME.toSeconds() + "s since the failure. If " + node + " is powered off, run: kubectl -n "
                + pod.getMetadata().getNamespace() + " delete pod " + name + " --force";
    }
}
