package io.quorate.core.record;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * What the active node's agent has reported about the volumes of the guarded pods. It is recorded because the proof needs it when that
 * node can no longer report. The keys are pod UIDs.
 *
 * @param watched the boot ID under which the node has armed its watchdog for the pod. In that boot, it flushes the pod's volumes or is
 *     reset when the lease expires
 * @param networkPaths which of the pod's host paths is on a network or cluster file system
 */
public record VolumeRecord(Map<String, String> watched, Map<String, String> networkPaths) {

    public static final VolumeRecord NONE = new VolumeRecord(Map.of(), Map.of());

    public VolumeRecord {
        watched = Map.copyOf(watched);
        networkPaths = Map.copyOf(networkPaths);
    }

    /** Returns the entries of these pods. */
    public VolumeRecord of(Set<String> podUids) {
        return new VolumeRecord(select(watched, podUids), select(networkPaths, podUids));
    }

    private static Map<String, String> select(Map<String, String> byPod, Set<String> podUids) {
        var selected = new HashMap<>(byPod);
        selected.keySet().retainAll(podUids);
        return selected;
    }
}
