package io.quorate.core.agents;

import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Instance;
import io.quorate.core.record.Lists;
import io.quorate.core.state.FreezeLimits;
import io.quorate.core.state.GroupState;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.state.StopProof;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a group's pods ask of the watchdog of their node.
 *
 * @param needed whether the group can accept a seal only with a watchdog; empty if its pods do not show that
 * @param stoppedPods the UIDs of the pods whose volumes no kubelet mounts again, the latest first
 */
public record WatchRequest(Optional<Boolean> needed, List<String> stoppedPods) {

    public static final WatchRequest UNKNOWN = new WatchRequest(Optional.empty(), List.of());
    private static final int MAX_EARLIER_PODS = 16;

    public static WatchRequest of(GroupState state, GroupRecord record) {
        return new WatchRequest(needed(state, record), record.instances().stream()
                .filter(i -> i.settled() || state.pod(i.podUid()).filter(StopProof::shows).isPresent())
                .map(Instance::podUid).toList());
    }

    /**
     * Adds the latest stopped pods of an earlier request. The record drops a pod as soon as it admits the next one, and an agent that has
     * missed the stop would keep the pod's watch, which no flush can satisfy.
     */
    public WatchRequest after(WatchRequest earlier) {
        var kept = earlier.stoppedPods.stream().filter(pod -> needed.orElse(true) && !stoppedPods.contains(pod))
                .limit(MAX_EARLIER_PODS);
        return new WatchRequest(needed, Stream.concat(stoppedPods.stream(), kept).toList());
    }

    /** A reset harms every pod on the node, so a group that could not accept a seal anyway never risks one. */
    private static Optional<Boolean> needed(GroupState state, GroupRecord record) {
        var around = state.surroundings();
        var limits = around.freezeLimits();
        var pods = state.pods().stream().filter(pod -> pod.aside().isEmpty()).map(ObservedPod::uid).toList();
        var networkPaths = record.mandate().map(voting -> voting.volumes().networkPaths()).orElse(Map.of());
        if (state.declared().fencing().named() || Lists.any(pods, uid -> !around.podsWithAgentVolume().contains(uid)
                || !limits.stopsProcessesOf(uid) || networkPaths.containsKey(uid))) {
            return Optional.of(false);
        }
        var shared = pods.stream().map(limits.sharedVolumes()::get).filter(Objects::nonNull).toList();
        if (Lists.any(shared, FreezeLimits.SharedVolume::certain)) {
            return Optional.of(true);
        }
        return pods.isEmpty() || !shared.isEmpty() ? Optional.empty() : Optional.of(false);
    }
}
