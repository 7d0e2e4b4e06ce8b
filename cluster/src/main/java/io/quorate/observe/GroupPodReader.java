package io.quorate.observe;

import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.api.v1alpha1.Names;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Workload;
import io.quorate.core.spec.Declaration;
import io.quorate.core.spec.Resource;
import io.quorate.core.state.ObservedPod;
import io.quorate.observe.workload.GateCheck;
import io.quorate.observe.workload.LeftoverPods;
import io.quorate.observe.workload.PodReading;
import io.quorate.observe.workload.WorkloadReading;
import io.quorate.port.ApiReader;
import io.quorate.port.cache.CachingApi;
import io.quorate.port.objects.AgentCsiDriver;
import io.quorate.port.objects.Attachments;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** Reads a group's pods, the workloads that create them, and the other pods of these workloads. */
final class GroupPodReader {

    /**
     * @param pods the pods that have the group's label or are in its record
     * @param observed the same as the planner sees them, and the workloads' pods from before the label was added
     * @param wanted those of {@code pods} that belong to the group's workloads
     * @param makers by resource
     * @param strangers the workloads' other pods that may be running; empty if they could not be read
     * @param readAt when the pods were read, on the wall clock and on the monotonic clock
     */
    record GroupPods(List<Pod> pods, List<ObservedPod> observed, List<Pod> wanted,
            Map<String, WorkloadReading.Found> makers,
            Optional<Map<Pod, ObservedPod>> strangers, Instant readAt, long readAtNanos) {

        boolean areReady() {
            return !observed.isEmpty() && observed.stream().allMatch(p -> p.ready() || p.aside().isPresent());
        }
    }

    private final Clock clock;
    private final LongSupplier nanoTime;
    private final Set<String> kubelets;
    private final GateCheck gates;
    private final LeftoverPods leftovers = new LeftoverPods();

    GroupPodReader(Clock clock, LongSupplier nanoTime, Set<String> kubelets, GateCheck gates) {
        this.clock = clock;
        this.nanoTime = nanoTime;
        this.kubelets = kubelets;
        this.gates = gates;
    }

    GroupPods read(CachingApi api, Declaration declared, GroupRecord record, Optional<String> recordUid,
            OptionalReads optional) {
        var pods = pods(api, declared, record);
        pods.removeIf(pod -> isLabelledLeftover(api, pod, declared, record));
        var workloads = new WorkloadReading(api);
        var made = optional.orElse(() -> made(api, declared, record, pods), () -> declared.workloads().stream()
                .collect(Collectors.toMap(Resource::name,
                        _ -> new WorkloadReading.Found(optional.unreadableWorkload()))));
        var began = clock.instant();
        var beganNanos = nanoTime.getAsLong();
        var aside = made.values().stream().flatMap(m -> m.aside().entrySet().stream())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        var observed = new ArrayList<>(pods.stream().map(p -> {
            var why = Optional.ofNullable(aside.get(p.getMetadata().getUid()));
            var one = PodReading.of(p, PodReading.resource(p), declared.uid(), recordUid, kubelets,
                    why.isEmpty() && optional.orElse(() -> stale(workloads, p, declared, made), () -> false), began);
            return why.map(one::setAside)
                    .orElseGet(() -> optional.orElse(() -> withBlockingAttachment(api, p, one, record), () -> one));
        }).toList());
        var strangers = optional.<Optional<Map<Pod, ObservedPod>>>orElse(() -> {
            var others = new LinkedHashMap<Pod, ObservedPod>();
            others(workloads, declared, pods, made).forEach((pod, resource) -> others.put(pod,
                    PodReading.of(pod, resource, declared.uid(), recordUid, kubelets, false, began)));
            others.entrySet().removeIf(other -> leftovers.hasEnded(api, other.getKey(), other.getValue()));
            return Optional.of(others);
        }, Optional::empty);
        strangers.orElse(Map.of()).forEach((pod, seen) -> {
            if (PodReading.group(pod).isEmpty() && !LeftoverPods.isFailed(seen)) {
                observed.add(seen);
            }
        });
        return new GroupPods(pods, observed,
                pods.stream().filter(p -> !aside.containsKey(p.getMetadata().getUid())).toList(), made,
                strangers, began, beganNanos);
    }

    /** Labelling all pods of a Deployment also labels the failed ones, which its ReplicaSet never deletes. */
    private boolean isLabelledLeftover(ApiReader api, Pod pod, Declaration declared, GroupRecord record) {
        if (!"Failed".equals(pod.getStatus().getPhase()) || record.instance(pod.getMetadata().getUid()).isPresent()
                || pod.getMetadata().getOwnerReferences().stream()
                        .noneMatch(owner -> owner.getKind().equals("ReplicaSet"))) {
            return false;
        }
        var seen = PodReading.of(pod, PodReading.resource(pod), declared.uid(), Optional.empty(), kubelets, false,
                clock.instant());
        return !seen.held() && !seen.deleted() && seen.epoch().isEmpty() && leftovers.hasEnded(api, pod, seen);
    }

    /** Only for pods with the agent's volume, whose attachments the operator deletes after a failover. */
    private static ObservedPod withBlockingAttachment(ApiReader api, Pod pod, ObservedPod observed,
            GroupRecord record) {
        var awaitsVolumes = observed.node().isPresent() && observed.phase() == ObservedPod.Phase.PENDING
                && AgentCsiDriver.hasAgentVolume(pod);
        return awaitsVolumes
                ? Attachments.blocking(api, pod, record.owners()).map(observed::withTrouble).orElse(observed)
                : observed;
    }

    /** By resource, what makes its pods; where there is none at the moment, what made the last one. */
    private Map<String, WorkloadReading.Found> made(CachingApi api, Declaration declared, GroupRecord record,
            List<Pod> pods) {
        var workloads = new WorkloadReading(api);
        return declared.resources().stream().filter(Resource::workload)
                .collect(Collectors.toMap(Resource::name, r -> {
                    var own = pods.stream()
                            .filter(p -> labelled(p, declared.name()) && PodReading.resource(p).equals(r.name()))
                            .toList();
                    var last = Optional.ofNullable(record.workloads().get(r.name()));
                    return last.isEmpty() && own.isEmpty()
                            ? workloads.first(declared.namespace(), declared.name(), r.name(),
                                    api.cachedWorkloads(declared.namespace(), declared.name()))
                            : workloads.of(declared.namespace(), declared.name(), r.name(), own, last,
                                    record.lastStop(r.name()), record.finished().containsKey(r.name()));
                }));
    }

    /**
     * While a pod waits at the gate: other pods of its workload, each with its resource. They are of another group, or from
     * before the template named one, and may run.
     */
    private Map<Pod, String> others(WorkloadReading workloads, Declaration declared, List<Pod> pods,
            Map<String, WorkloadReading.Found> made) {
        var known = pods.stream().map(p -> p.getMetadata().getUid()).collect(Collectors.toSet());
        var others = new LinkedHashMap<Pod, String>();
        pods.stream().filter(PodReading::gated).map(PodReading::resource).distinct().filter(made::containsKey)
                .forEach(resource -> made.get(resource).maker()
                        .map(m -> workloads.others(declared.namespace(), declared.name(), m)).orElse(List.of())
                        .stream()
                        .filter(p -> !known.contains(p.getMetadata().getUid()))
                        .forEach(p -> others.put(p, resource)));
        return others;
    }

    /** Returns the workloads by resource. One is invalid as long as nothing may be started for it. */
    Map<String, Workload> workloads(GroupPods own, String namespace, OptionalReads optional) {
        var fit = new HashMap<String, Workload>();
        own.makers().forEach((resource, found) -> fit.put(resource, found.workload() instanceof Workload.Valid valid
                ? own.strangers().map(others -> optional.<Workload>orElse(
                        () -> elsewhere(valid, resource, others).or(() -> gates.missing(namespace, own.pods()))
                                .<Workload>map(why -> new Workload.Invalid(List.of(why))).orElse(valid),
                        optional::unreadableWorkload)).orElseGet(optional::unreadableWorkload)
                : found.workload()));
        return fit;
    }

    /** Its pod of another group is that one's to stop, and its finalizer keeps the object until that is proven. */
    private static Optional<String> elsewhere(Workload.Valid workload, String resource, Map<Pod, ObservedPod> others) {
        return others.keySet().stream().filter(p -> others.get(p).resource().equals(resource))
                .flatMap(p -> PodReading.group(p)
                        .map(g -> "its pod " + p.getMetadata().getName() + " belongs to group " + g
                                + " and may still be running; this group starts after that pod has been deleted")
                        .or(() -> Optional.of(p).filter(_ -> LeftoverPods.isFailed(others.get(p)))
                                .map(LeftoverPods::explain))
                        .stream())
                .map(why -> workload.kind() + " " + workload.name() + ": " + why)
                .sorted().findFirst();
    }

    /** Pods with the group's label, and those that the record knows though their label is gone. */
    private List<Pod> pods(ApiReader api, Declaration declared, GroupRecord record) {
        var namespace = declared.namespace();
        var pods = new ArrayList<>(api.podsWithLabels(namespace,
                Map.of(Names.GROUP_LABEL, declared.name())));
        var seen = pods.stream().map(p -> p.getMetadata().getUid()).collect(Collectors.toSet());
        record.instances().stream().filter(i -> !seen.contains(i.podUid())).forEach(i -> api.pod(namespace, i.pod())
                .filter(p -> p.getMetadata().getUid().equals(i.podUid())).ifPresent(pods::add));
        return pods;
    }

    private static boolean labelled(Pod pod, String group) {
        return PodReading.group(pod).filter(group::equals).isPresent();
    }

    /** Whether it waits at the gate, and its controller would make another by now: also of another resource. */
    private boolean stale(WorkloadReading workloads, Pod pod, Declaration declared,
            Map<String, WorkloadReading.Found> made) {
        var labels = pod.getMetadata().getLabels();
        var revision = labels == null ? null : labels.get("controller-revision-hash");
        return revision != null && PodReading.gated(pod) && Optional.ofNullable(made.get(PodReading.resource(pod)))
                .orElseGet(() -> workloads.of(declared.namespace(), declared.name(), PodReading.resource(pod),
                        List.of(pod), Optional.empty(), Instant.EPOCH, false))
                .revision().filter(r -> !r.equals(revision)).isPresent();
    }
}
