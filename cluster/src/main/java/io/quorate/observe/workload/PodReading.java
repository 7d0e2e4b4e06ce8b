package io.quorate.observe.workload;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSchedulingGate;
import io.quorate.api.v1alpha1.Names;
import io.quorate.core.spec.Resource;
import io.quorate.core.state.ObservedContainer;
import io.quorate.core.state.ObservedPod;
import io.quorate.port.objects.StatusWriters;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Makes a {@link ObservedPod} of a Pod. */
public final class PodReading {

    /** The name that no other program has. */
    private static final String KUBELET = "kubelet";
    private static final String FAILED = "Failed";
    private static final String DEFAULT_SCHEDULER = "default-scheduler";

    /** Of a scheduler's message, which tells of each kind of node: it goes into records and conditions. */
    private static final int LONGEST = 1024;

    private PodReading() {}

    /**
     * @param resource that it is an instance of: as its label says, unless it has none of the group
     * @param now by the operator's clock
     */
    public static ObservedPod of(Pod pod, String resource, String groupUid, Optional<String> recordUid,
            Set<String> kubelets,
            boolean stale, Instant now) {
        var meta = pod.getMetadata();
        var gates = pod.getSpec().getSchedulingGates().stream().map(PodSchedulingGate::getName).toList();
        var gate = gated(pod);
        return new ObservedPod(resource, meta.getName(), meta.getUid(), meta.getResourceVersion(),
                Optional.ofNullable(pod.getSpec().getNodeName()).filter(n -> !n.isEmpty()), gate,
                gates.stream().filter(g -> !g.equals(Names.GATE)).toList(),
                meta.getFinalizers().contains(Names.STOP_PROOF), heldNow(pod, recordUid),
                epoch(pod, groupUid), Optional.ofNullable(meta.getDeletionTimestamp())
                        .map(t -> now.plusSeconds(
                                Objects.requireNonNullElse(meta.getDeletionGracePeriodSeconds(), 0L))),
                Objects.equals(meta.getDeletionGracePeriodSeconds(), 0L), phase(pod), phaseByKubelet(pod, kubelets),
                containers(pod),
                condition(pod, "Ready").filter("True"::equals).isPresent(), Duration.ZERO, unschedulable(pod),
                trouble(pod),
                restarts(pod),
                gate && stale, PodRequests.of(pod), Optional.empty(),
                meta.getFinalizers().stream().filter(f -> !f.equals(Names.STOP_PROOF)).toList(),
                pod.getStatus().getConditions().stream().anyMatch(c -> "EvictionByEvictionAPI".equals(c.getReason())));
    }

    /** Whether Quorate's gate holds it. */
    public static boolean gated(Pod pod) {
        return pod.getSpec().getSchedulingGates().stream().anyMatch(g -> g.getName().equals(Names.GATE));
    }

    /** The name of the group that it belongs to by its label; an empty one is what a chart cannot take away. */
    public static Optional<String> group(Pod pod) {
        return Optional.ofNullable(pod.getMetadata().getLabels()).map(l -> l.get(Names.GROUP_LABEL))
                .filter(g -> !g.isEmpty());
    }

    /** The name of the resource that a pod is an instance of. */
    public static String resource(Pod pod) {
        return resource(pod.getMetadata());
    }

    /** The same of a pod that is still to be made. */
    static String resource(ObjectMeta meta) {
        return Optional.ofNullable(meta.getLabels()).map(l -> l.get(Names.RESOURCE_LABEL))
                .filter(r -> !r.isEmpty()).orElse(Resource.MAIN.name());
    }

    private static boolean heldNow(Pod pod, Optional<String> recordUid) {
        var under = Optional.ofNullable(pod.getMetadata().getAnnotations()).map(a -> a.get(Names.RECORD_UID));
        return pod.getMetadata().getFinalizers().contains(Names.STOP_PROOF) && under.isPresent()
                && under.equals(recordUid);
    }

    private static OptionalLong epoch(Pod pod, String groupUid) {
        var of = Optional.ofNullable(pod.getMetadata().getAnnotations()).map(a -> a.get(Names.GROUP_UID));
        return of.filter(groupUid::equals).isPresent() ? epoch(pod) : OptionalLong.empty();
    }

    /** The epoch that it shows, of whichever group; they begin with 1. */
    public static OptionalLong epoch(Pod pod) {
        var shown = Optional.ofNullable(pod.getMetadata().getAnnotations()).map(a -> a.get(Names.EPOCH))
                .filter(e -> e.matches("[1-9]\\d{0,17}"));
        return shown.isPresent() ? OptionalLong.of(Long.parseLong(shown.get())) : OptionalLong.empty();
    }

    private static ObservedPod.Phase phase(Pod pod) {
        return switch (Objects.requireNonNullElse(pod.getStatus().getPhase(), "")) {
            case "Pending" -> ObservedPod.Phase.PENDING;
            case "Running" -> ObservedPod.Phase.RUNNING;
            case "Succeeded" -> ObservedPod.Phase.SUCCEEDED;
            case FAILED -> ObservedPod.Phase.FAILED;
            default -> ObservedPod.Phase.UNKNOWN;
        };
    }

    /**
     * Whether a kubelet stands behind the phase: it owns the field, or it wrote the status after the one who does. A
     * phase that the garbage collector wrote first and the kubelet confirmed later keeps both as owners.
     */
    private static boolean phaseByKubelet(Pod pod, Set<String> kubelets) {
        var status = StatusWriters.of(pod).toList();
        var byKubelet = status.stream().filter(m -> byKubelet(pod, m, kubelets)).toList();
        if (byKubelet.stream().anyMatch(StatusWriters::ownsPhase)) {
            return true;
        }
        var others = status.stream().filter(m -> !byKubelet(pod, m, kubelets) && StatusWriters.ownsPhase(m))
                .map(ManagedFieldsEntry::getTime).toList();
        // The API server puts a time on every entry; where it is missing, nothing is known to be later.
        return !others.isEmpty() && !others.contains(null)
                && byKubelet.stream().map(ManagedFieldsEntry::getTime).filter(Objects::nonNull)
                        .anyMatch(t -> others.stream().allMatch(o -> t.compareTo(o) > 0));
    }

    /**
     * In k3s and MicroK8s the garbage collector writes under the kubelets' name. It calls pods on lost nodes Failed, and changes
     * the phase alone. A kubelet says in the same write why the containers are not ready, and what each of them does
     * (GenerateContainersReadyCondition, since Kubernetes 1.24), or that it has never let the pod in (rejectPod).
     */
    private static boolean byKubelet(Pod pod, ManagedFieldsEntry entry, Set<String> kubelets) {
        return kubelets.contains(entry.getManager()) && (entry.getManager().equals(KUBELET)
                || !FAILED.equals(pod.getStatus().getPhase())
                || Objects.toString(pod.getStatus().getMessage(), "").startsWith("Pod was rejected: ")
                || pod.getStatus().getConditions().stream()
                        .anyMatch(c -> c.getType().equals("ContainersReady") && "PodFailed".equals(c.getReason())));
    }

    private static List<ObservedContainer> containers(Pod pod) {
        var spec = pod.getSpec();
        var names = new ArrayList<String>();
        spec.getInitContainers().forEach(c -> names.add(c.getName()));
        spec.getContainers().forEach(c -> names.add(c.getName()));
        spec.getEphemeralContainers().forEach(c -> names.add(c.getName()));
        var status = pod.getStatus();
        var reported = new TreeMap<String, ContainerStatus>();
        Stream.of(status.getInitContainerStatuses(), status.getContainerStatuses(),
                status.getEphemeralContainerStatuses())
                .flatMap(List::stream).forEach(s -> reported.put(s.getName(), s));
        spec.getEphemeralContainers().forEach(c -> reported.computeIfPresent(c.getName(), (n, s) -> ended(s)));
        return names.stream().map(n -> container(n, reported.get(n))).toList();
    }

    /**
     * An ephemeral container is started once. One that a kubelet has lost sight of waits for ever, with its end as last
     * state: at a pod's end only the other containers are given a final one.
     */
    private static ContainerStatus ended(ContainerStatus status) {
        var last = Optional.ofNullable(status.getLastState()).map(ContainerState::getTerminated);
        return last.isPresent() && status.getState() != null && status.getState().getRunning() == null
                ? new ContainerStatusBuilder(status).withState(status.getLastState()).build()
                : status;
    }

    private static ObservedContainer container(String name, ContainerStatus status) {
        if (status == null || status.getState() == null) {
            return new ObservedContainer(name, ObservedContainer.State.UNREPORTED, false);
        }
        var last = status.getLastState();
        var began = status.getContainerID() != null && !status.getContainerID().isEmpty()
                || last != null && (last.getTerminated() != null || last.getRunning() != null);
        var state = status.getState().getRunning() != null
                ? ObservedContainer.State.RUNNING
                : status.getState().getTerminated() != null
                        ? ObservedContainer.State.TERMINATED
                        : ObservedContainer.State.WAITING;
        var runtimeAndId = Objects.requireNonNullElse(status.getContainerID(), "").split("://", 2);
        return new ObservedContainer(name, state, began, runtimeAndId.length == 2 ? runtimeAndId[1] : "");
    }

    private static Optional<String> condition(Pod pod, String type) {
        return pod.getStatus().getConditions().stream().filter(c -> c.getType().equals(type)).map(c -> c.getStatus())
                .findFirst();
    }

    /**
     * Where others are about to make room for it, the scheduler says so, and for which node. No node is left for what is
     * missing on every one.
     */
    private static boolean unschedulable(Pod pod) {
        var nominated = pod.getStatus().getNominatedNodeName();
        return (nominated == null || nominated.isEmpty()) && pod.getStatus().getConditions().stream()
                .anyMatch(c -> c.getType().equals("PodScheduled") && "False".equals(c.getStatus())
                        && "Unschedulable".equals(c.getReason())
                        && (c.getMessage() == null || !StartFailures.concernsAllNodes(c.getMessage())));
    }

    /** Why it does not get on, in the words of scheduler or kubelet. */
    private static String trouble(Pod pod) {
        var unplaced = pod.getStatus().getConditions().stream().filter(c -> c.getType().equals("PodScheduled")
                && "False".equals(c.getStatus()) && !"SchedulingGated".equals(c.getReason())).findFirst();
        if (unplaced.isPresent()) {
            return unplaced.map(c -> c.getMessage()).map(m -> m.substring(0, Math.min(m.length(), LONGEST))).orElse("");
        }
        var scheduler = Objects.requireNonNullElse(pod.getSpec().getSchedulerName(), DEFAULT_SCHEDULER);
        if (pod.getSpec().getNodeName() == null && !gated(pod) && !scheduler.equals(DEFAULT_SCHEDULER)) {
            return "waiting for the scheduler " + scheduler + "; check that it is running";
        }
        return restartable(pod).filter(s -> s.getState() != null && s.getState().getWaiting() != null)
                .map(s -> s.getName() + ": " + s.getState().getWaiting().getReason()).findFirst().orElse("");
    }

    private static Stream<ContainerStatus> restartable(Pod pod) {
        return Stream.concat(pod.getStatus().getInitContainerStatuses().stream(),
                pod.getStatus().getContainerStatuses().stream());
    }

    private static int restarts(Pod pod) {
        return restartable(pod)
                .mapToInt(c -> Objects.requireNonNullElse(c.getRestartCount(), 0)).sum();
    }

    /**
     * Returns whether the pod is or was gated. When the operator removes the gate, it pins the pod to a node name with an
     * affinity.
     */
    static boolean wasGated(Pod pod) {
        return gated(pod) || Optional.ofNullable(pod.getSpec().getAffinity()).map(Affinity::getNodeAffinity)
                .map(NodeAffinity::getRequiredDuringSchedulingIgnoredDuringExecution).stream()
                .flatMap(s -> s.getNodeSelectorTerms().stream()).flatMap(t -> t.getMatchFields().stream())
                .anyMatch(f -> "In".equals(f.getOperator()));
    }

    /**
     * Returns the pod's owner references for a dry run of a similar pod, because some policies forbid pods without a controller. They do
     * not block the owner's deletion, which would need a further permission.
     */
    public static List<OwnerReference> ownersForDryRun(Pod pod) {
        return pod.getMetadata().getOwnerReferences().stream()
                .map(owner -> new OwnerReferenceBuilder(owner).withBlockOwnerDeletion(null).build()).toList();
    }
}
