package io.quorate.observe.preflight;

import io.fabric8.kubernetes.api.model.Node;
import io.quorate.api.v1alpha1.Names;
import io.quorate.core.record.Workload;
import io.quorate.core.spec.Declaration;
import io.quorate.core.state.NextPods.Risk;
import io.quorate.observe.capacity.AdmissionDryRuns;
import io.quorate.observe.capacity.NextPodReading;
import io.quorate.observe.capacity.NodeLoads;
import io.quorate.observe.capacity.RoomReading;
import io.quorate.observe.capacity.TemplatePods;
import io.quorate.observe.workload.PodReading;
import io.quorate.observe.workload.WorkloadReading;
import io.quorate.port.Api;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The preflight check for an eviction, with live reads only. It needs no informer, so a standby can make it. */
public final class DrainPreflight {

    private final List<Risk> risks;
    private final RoomReading.Seeker seeker;

    public DrainPreflight(Api api, Declaration declared) {
        var pods = api.podsWithLabels(declared.namespace(), Map.of(Names.GROUP_LABEL, declared.name())).stream()
                .filter(pod -> pod.getSpec().getNodeName() != null).toList();
        var workloads = new HashMap<String, WorkloadReading.Found>();
        pods.forEach(pod -> TemplatePods.workloadOf(api, pod).ifPresent(workload -> workloads.put(
                PodReading.resource(pod),
                new WorkloadReading.Found(new Workload.Valid(workload.getKind(), workload.getMetadata().getName())))));
        var next = new NextPodReading(api, new AdmissionDryRuns(api, () -> 0), declared.namespace(),
                AdmissionDryRuns.When.NOW).read(workloads, pods);
        var preflight = new Preflight(api, declared.kubectl());
        risks = next.nextPods().withRisks(preflight.check(pods, preflight::liveClaimUsers)).risks();
        seeker = new RoomReading(api, new NodeLoads(api, () -> 0), 0).of(declared, next.pods());
    }

    /** Returns why the next pod could start on no other node. */
    public Optional<String> obstacle() {
        return risks.stream().filter(Risk::preventsMoves).map(Risk::message).findFirst();
    }

    /** Returns why the next pod could not start on this node, as a fragment. */
    public Optional<String> obstacle(Node node) {
        return seeker.obstacle(node);
    }
}
