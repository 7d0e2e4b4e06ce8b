package io.quorate.core.state;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What an agent reports about the volumes on its node.
 *
 * @param watchdog empty if the agent has no watchdog configured; otherwise why that cannot be used, or empty text if it can
 * @param networkMounts the type of each network or cluster file system that the node itself mounts writable, by mount point
 * @param pods by UID
 */
public record NodeStorage(Optional<String> watchdog, Map<String, String> networkMounts, Map<String, Pod> pods) {

    /** Also the report of an agent of 0.2.0 or earlier. */
    public static final NodeStorage NONE = new NodeStorage(Optional.empty(), Map.of(), Map.of());
    /** Stands in for an agent that has not reported to this operator. It may have a watchdog. */
    public static final NodeStorage UNREPORTED = new NodeStorage(Optional.of("its agent has not reported yet"),
            Map.of(), Map.of());

    /**
     * @param armedEpoch the epoch under which the guard has armed the watchdog for the pod, or 0
     * @param bootId the boot in which it did so, as the kubelet reports it
     * @param unmounted whether the pod has stopped, and its volumes have been unmounted since
     * @param obstacle why not even a reset would end the node's writes to the pod's volumes, or empty text
     * @param networkPath which mount of the pod's containers is a network file system of the host, or empty text
     */
    public record Pod(long armedEpoch, String bootId, boolean unmounted, String obstacle, String networkPath) {

        public static final Pod NONE = new Pod(0, "", false, "", "");

        public Pod withNetworkPath(String path) { return new Pod(armedEpoch, bootId, unmounted, obstacle, path); }
    }

    public NodeStorage {
        networkMounts = Map.copyOf(networkMounts);
        pods = Map.copyOf(pods);
    }

    public boolean isReported() { return !equals(UNREPORTED); }

    public Pod pod(String uid) { return pods.getOrDefault(uid, Pod.NONE); }

    /** Returns why the watchdog cannot protect the pod's volumes, if a reason is known. */
    public Optional<String> obstacle(String podUid) {
        return watchdog.filter(problem -> !problem.isEmpty())
                .or(() -> Optional.of(pod(podUid).obstacle()).filter(obstacle -> !obstacle.isEmpty()));
    }

    /** Returns the report without the pods of other groups. */
    public NodeStorage of(Predicate<String> podUids) {
        var selected = new HashMap<>(pods);
        selected.keySet().removeIf(podUids.negate());
        return new NodeStorage(watchdog, networkMounts, selected);
    }
}
