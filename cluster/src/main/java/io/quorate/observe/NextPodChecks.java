package io.quorate.observe;

import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.state.GroupState;
import io.quorate.core.state.NextPods;
import io.quorate.core.state.NodeHealth;
import io.quorate.core.state.StartFailure;
import io.quorate.observe.capacity.NodeLoads;
import io.quorate.observe.preflight.Preflight;
import io.quorate.observe.workload.PodReading;
import io.quorate.observe.workload.StartFailures;
import io.quorate.port.cache.CachingApi;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Adds to a group's state what its next pods lack, and why its current ones do not start. */
record NextPodChecks(CachingApi api, NodeLoads loads, OptionalReads optional, Depth depth) {

    /** An ordinary start takes less time, and so costs no list of events. */
    private static final Duration SLOW_START = Duration.ofSeconds(15);
    /** The number of failed pods in a row from which the kubelet's reason matters. */
    private static final int FAILED_PODS = 3;

    /** Reads nothing unless the group has tried to start on an online node, so the checks never delay a failover. */
    GroupState addTo(GroupState state, GroupRecord record, List<Pod> pods) {
        if (record.held().filter(claim -> state.standing(claim.node()) == NodeHealth.ONLINE).isEmpty()) {
            return state;
        }
        var released = pods.stream().filter(pod -> !PodReading.gated(pod) && !pod.isMarkedForDeletion()).toList();
        var preflight = new Preflight(api, state.declared().kubectl());
        var risks = optional.orElse(() -> preflight.check(released,
                depth == Depth.PREFLIGHT
                        ? preflight::liveClaimUsers
                        : node -> loads.claimUsers(node, api.liveReadsSince())),
                List::<NextPods.Risk>of);
        var failures = optional.orElse(() -> failures(state, record, released), Map::<String, StartFailure>of);
        var around = state.surroundings();
        return state
                .with(around.withNextPods(optional.qualify(around.nextPods().withRisks(risks).withFailures(failures))));
    }

    private Map<String, StartFailure> failures(GroupState state, GroupRecord record, List<Pod> released) {
        var failures = new HashMap<String, StartFailure>();
        for (var pod : released) {
            var uid = pod.getMetadata().getUid();
            state.pod(uid).filter(seen -> seen.notReadyFor().compareTo(SLOW_START) >= 0 && !seen.terminal())
                    .flatMap(_ -> StartFailures.of(api, pod)).ifPresent(failure -> failures.put(uid, failure));
        }
        var failed = record.instances().stream()
                .filter(i -> i.settled() && i.readyAt().isEmpty() && i.epoch() == record.epoch()).toList();
        if (failed.size() >= FAILED_PODS) {
            var uid = failed.getLast().podUid();
            StartFailures.rejection(api, state.declared().namespace(), uid)
                    .ifPresent(failure -> failures.put(uid, failure));
        }
        return failures;
    }
}
