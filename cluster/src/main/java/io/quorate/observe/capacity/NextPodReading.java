package io.quorate.observe.capacity;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.quorate.api.v1alpha1.Names;
import io.quorate.core.reason.Reason;
import io.quorate.core.reason.Remedy;
import io.quorate.core.record.Workload;
import io.quorate.core.state.NextPods;
import io.quorate.observe.workload.PodReading;
import io.quorate.observe.workload.PodRequests;
import io.quorate.observe.workload.WorkloadReading;
import io.quorate.port.ApiReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Determines the pods that a group would run on another node. They come from the workloads' current templates, and can differ from
 * the running pods: a template may have changed, and other tools may have edited a pod after its creation.
 */
public final class NextPodReading {

    /**
     * @param pods the pods by which nodes are judged. Some may not exist yet
     * @param refusing why none of them could start
     */
    public record Forecast(List<Pod> pods, NextPods nextPods, Optional<String> refusing) {}

    private final ApiReader api;
    private final AdmissionDryRuns dryRuns;
    private final String namespace;
    private final AdmissionDryRuns.When when;

    private final List<Pod> next = new ArrayList<>();
    private final Map<String, Map<String, Long>> requests = new HashMap<>();
    private final List<NextPods.Risk> risks = new ArrayList<>();
    private Optional<String> refusing = Optional.empty();

    public NextPodReading(ApiReader api, AdmissionDryRuns dryRuns, String namespace, AdmissionDryRuns.When when) {
        this.api = api;
        this.dryRuns = dryRuns;
        this.namespace = namespace;
        this.when = when;
    }

    /**
     * Reads the forecast. Call this once for each instance.
     *
     * @param workloads by resource
     * @param pods the pods that the group runs, has run or will run
     */
    public Forecast read(Map<String, WorkloadReading.Found> workloads, List<Pod> pods) {
        pods.stream().collect(Collectors.groupingBy(PodReading::resource, TreeMap::new, Collectors.toList()))
                .forEach((resource, own) -> readResource(resource, Optional.ofNullable(workloads.get(resource)), own));
        var scheduled = workloads.keySet().stream().filter(resource -> isScheduled(workloads.get(resource).workload()))
                .collect(Collectors.toSet());
        return new Forecast(List.copyOf(next), new NextPods(requests, risks, scheduled), refusing);
    }

    private void readResource(String resource, Optional<WorkloadReading.Found> found, List<Pod> pods) {
        var live = pods.stream().filter(p -> p.getMetadata().getDeletionTimestamp() == null).toList();
        var unbound = live.stream().filter(p -> p.getSpec().getNodeName() == null).toList();
        var candidates = !unbound.isEmpty()
                ? unbound
                : found.flatMap(f -> workloadObject(f.workload()))
                        .flatMap(workload -> replacement(resource, workload, (live.isEmpty() ? pods : live).getLast()))
                        .map(List::of).orElse(live);
        next.addAll(candidates);
        if (found.map(WorkloadReading.Found::workload).orElse(null) instanceof Workload.Valid workload
                && (workload.isOpaque() || workload.kind().equals("ReplicaSet"))) {
            risks.add(NextPods
                    .unverified("Quorate cannot check the pod template of " + workload.kind() + " " + workload.name()
                            + ". It assumes that the next pod is like the current one, including the label "
                            + Names.GROUP_LABEL + "."));
        }
        var ownLabels = found.flatMap(WorkloadReading.Found::maker).map(WorkloadReading.Maker::selector)
                .orElse(Map.of());
        var rules = Stream
                .concat(candidates.stream().flatMap(pod -> SchedulingRules.unevaluated(pod, ownLabels).stream()),
                        DeviceResources.of(api, candidates).stream().map(device -> "the request for " + device))
                .distinct().toList();
        if (!rules.isEmpty()) {
            risks.add(NextPods.unverified(
                    "Only the scheduler evaluates these rules of resource " + resource + ": " + String.join(", ", rules)
                            + ". If it rejects that node, the group tries the next owner."));
        }
    }

    private Optional<Pod> replacement(String resource, HasMetadata workload, Pod current) {
        return TemplatePods.next(workload).map(template -> {
            var differs = !SchedulingRules.areEqual(template, current);
            var admission = dryRuns.of(workload, current, differs, when);
            admission.rejection()
                    .ifPresent(why -> risks.addFirst(new NextPods.Risk(Reason.PodRefused,
                            "The API server rejected a dry run of the next pod of "
                                    + workload.getKind() + " " + workload.getMetadata().getName() + ": " + why,
                            List.of(new Remedy(
                                    "Correct the pod template, or make the rule that rejects it admit the operator's dry run of pod quorate-next-pod",
                                    "kubectl -n " + namespace + " edit " + workload.getKind() + " "
                                            + workload.getMetadata().getName())))));
            if (admission.losesPin()) {
                refusing = Optional.of(
                        "a mutating policy or webhook rewrites spec.affinity.nodeAffinity when a pod is updated, which"
                                + " removes Quorate's pin to the node; limit it to CREATE");
            }
            var pod = admission.admitted().orElseGet(() -> differs ? optimistic(template, current) : current);
            requests.put(resource, PodRequests.of(pod));
            return pod;
        });
    }

    /** Without a dry run, assumes that admission grants the next pod the same tolerations and priority as the current one. */
    private static Pod optimistic(Pod template, Pod current) {
        return new PodBuilder(template).editSpec().addAllToTolerations(current.getSpec().getTolerations())
                .withPriority(current.getSpec().getPriority()).endSpec().build();
    }

    private Optional<HasMetadata> workloadObject(Workload workload) {
        if (!(workload instanceof Workload.Valid(String kind, String name))) {
            return Optional.empty();
        }
        return switch (kind) {
            case "StatefulSet" -> api.statefulSet(namespace, name).map(HasMetadata.class::cast);
            case "Deployment" -> api.deployment(namespace, name).map(HasMetadata.class::cast);
            default -> Optional.empty();
        };
    }

    private boolean isScheduled(Workload workload) {
        return workload instanceof Workload.Valid(String kind, String name) && kind.equals(Workload.JOB)
                && api.job(namespace, name).stream()
                        .flatMap(job -> job.getMetadata().getOwnerReferences().stream())
                        .anyMatch(owner -> owner.getKind().equals("CronJob"));
    }
}
