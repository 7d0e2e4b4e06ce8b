package io.quorate.observe;

import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.state.GroupState;
import io.quorate.core.state.NextPods;
import io.quorate.core.state.NodeHealth;
import io.quorate.observe.capacity.NodeLoads;
import io.quorate.observe.preflight.Preflight;
import io.quorate.observe.workload.PodReading;
import io.quorate.port.cache.CachingApi;
import java.util.List;

/** Adds the result of the {@link Preflight} check to a group's state. */
record NextPodChecks(CachingApi api, NodeLoads loads, OptionalReads optional, Depth depth) {

    /** Reads nothing unless a pod has passed the gate for an online node, so the checks never delay a failover. */
    GroupState addTo(GroupState state, GroupRecord record, List<Pod> pods) {
        var released = pods.stream().filter(pod -> !PodReading.gated(pod) && !pod.isMarkedForDeletion()).toList();
        if (released.isEmpty()
                || record.held().filter(claim -> state.standing(claim.node()) == NodeHealth.ONLINE).isEmpty()) {
            return state;
        }
        var preflight = new Preflight(api, state.declared().kubectl());
        var risks = optional.orElse(() -> preflight.check(released,
                depth == Depth.PREFLIGHT
                        ? preflight::liveClaimUsers
                        : node -> loads.claimUsers(node, api.liveReadsSince())),
                List::<NextPods.Risk>of);
        var around = state.surroundings();
        return state.with(around.withNextPods(optional.qualify(around.nextPods().withRisks(risks))));
    }
}
