package io.quorate.act;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.NodeSelectorTermBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplate;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatus;
import io.fabric8.kubernetes.api.model.batch.v1.PodFailurePolicy;
import io.fabric8.kubernetes.api.model.batch.v1.PodFailurePolicyBuilder;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.MachineSpec;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.NodeFenceStatus;
import io.quorate.core.fence.FenceState.Answer;
import io.quorate.core.fence.FenceState.Attempt;
import io.quorate.core.reason.Reason;
import io.quorate.core.step.Refusal;
import io.quorate.port.FencingApi;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A fencing method that is a Job: one for each attempt, of a name that makes the second one of two operators fail. */
final class FencingJob {

    private static final int KEPT_SECONDS = 24 * 60 * 60;

    /** A pod that is evicted is made anew, and the attempt has not failed. The API server takes that with Never alone. */
    private static final PodFailurePolicy UNDISTURBED = new PodFailurePolicyBuilder().addNewRule().withAction("Ignore")
            .addNewOnPodCondition("True", "DisruptionTarget").endRule().build();

    private static final int MAX_LABEL_LENGTH = 63;
    private static final String NOT_STARTED = "; its pod has not started: ";

    private final FencingApi api;
    private final String namespace;
    private final Supplier<Set<String>> silent;

    /** @param silent names of nodes that are silent now: no pod begins there */
    FencingJob(FencingApi api, String namespace, Supplier<Set<String>> silent) {
        this.api = api;
        this.namespace = namespace;
        this.silent = silent;
    }

    Answer answer(NodeFence fence, FencingMethod method, Attempt attempt) {
        var job = api.job(namespace, name(fence, method, attempt.number()));
        if (job.isEmpty()) {
            return new Answer(Answer.Kind.NONE, "");
        }
        var status = Optional.ofNullable(job.get().getStatus());
        var conditions = status.map(s -> s.getConditions()).orElse(List.of());
        var what = "Job " + namespace + "/" + job.get().getMetadata().getName();
        if (job.get().getMetadata().getOwnerReferences().stream()
                .noneMatch(o -> o.getUid().equals(fence.getMetadata().getUid()))) {
            // Names are digests; two of them may be equal.
            return new Answer(Answer.Kind.FAILED, what + " belongs to another NodeFence");
        }
        if (conditions.stream().anyMatch(c -> c.getType().equals("Complete") && c.getStatus().equals("True"))) {
            return new Answer(Answer.Kind.SUCCEEDED, what);
        }
        var failed = conditions.stream().filter(c -> c.getType().equals("Failed") && c.getStatus().equals("True"))
                .findFirst();
        if (failed.isPresent()) {
            return new Answer(Answer.Kind.FAILED, what + ": " + failed.get().getMessage() + lastObstacle(fence, what));
        }
        if (status.filter(FencingJob::begun).isPresent()) {
            // The Job counts a pod that it deletes at its deadline as failed, even if the pod never started.
            var expired = conditions.stream().anyMatch(c -> "DeadlineExceeded".equals(c.getReason()));
            return new Answer(Answer.Kind.RUNNING, what + (expired ? lastObstacle(fence, what) : ""));
        }
        // The Job's counters lag behind its pods, and omit a pod that runs without being ready.
        var pods = pods(job.get());
        if (misplaced(job.get(), pods)) {
            return new Answer(Answer.Kind.NONE, "");
        }
        if (pods.stream().anyMatch(FencingJob::hasStarted)) {
            return new Answer(Answer.Kind.RUNNING, what);
        }
        return new Answer(Answer.Kind.WAITING,
                what + pods.stream().flatMap(FencingJob::obstacles).findFirst().map(why -> NOT_STARTED + why)
                        .orElseGet(() -> lastObstacle(fence, what)));
    }

    /** Returns why the pod has not started, in the words of the scheduler or the kubelet. */
    private static Stream<String> obstacles(Pod pod) {
        var status = pod.getStatus();
        var kubelet = Stream.concat(status.getInitContainerStatuses().stream(), status.getContainerStatuses().stream())
                .flatMap(c -> Optional.ofNullable(c.getState()).map(ContainerState::getWaiting).stream())
                .filter(waiting -> waiting.getMessage() != null)
                .map(waiting -> waiting.getReason() + ": " + waiting.getMessage());
        var scheduler = status.getConditions().stream().filter(c -> "Unschedulable".equals(c.getReason()))
                .map(PodCondition::getMessage);
        return Stream.concat(scheduler.filter(Objects::nonNull), kubelet);
    }

    /** The Job deletes its pod at its deadline. Only the fence's own status still has the reason why that pod never started. */
    private static String lastObstacle(NodeFence fence, String job) {
        return Optional.ofNullable(fence.getStatus()).map(NodeFenceStatus::conditions).orElse(List.of()).stream()
                .map(c -> String.valueOf(c.getMessage())).filter(message -> message.contains(job + NOT_STARTED))
                .map(message -> message.substring(message.indexOf(job + NOT_STARTED) + job.length())).findFirst()
                .orElse("");
    }

    /** The pods of an earlier Job of the same name may remain on their lost node, and are left out. */
    private List<Pod> pods(Job job) {
        var meta = job.getMetadata();
        return api.podsWithLabels(namespace, Map.of("batch.kubernetes.io/job-name", meta.getName())).stream().filter(
                p -> p.getMetadata().getOwnerReferences().stream().anyMatch(o -> o.getUid().equals(meta.getUid())))
                .toList();
    }

    private static boolean hasStarted(Pod pod) {
        var status = pod.getStatus();
        return Stream.of("Running", "Succeeded", "Failed").anyMatch(phase -> phase.equals(status.getPhase()))
                || Stream.concat(status.getInitContainerStatuses().stream(), status.getContainerStatuses().stream())
                        .flatMap(c -> Stream.of(c.getState(), c.getLastState())).filter(Objects::nonNull)
                        .anyMatch(state -> state.getRunning() != null || state.getTerminated() != null);
    }

    /** Whether it waits for a node that is silent, or has no place and was kept off one that answers by now. */
    private boolean misplaced(Job job, List<Pod> pods) {
        var meta = job.getMetadata();
        var dead = silent.get();
        var bound = pods.stream().map(p -> p.getSpec().getNodeName()).filter(n -> n != null && !n.isEmpty()).toList();
        return bound.isEmpty()
                ? pods.stream().anyMatch(FencingJob::unplaced)
                        && Optional.ofNullable(meta.getAnnotations()).map(a -> a.get(Names.KEPT_OFF)).stream()
                                .flatMap(off -> Stream.of(off.split(","))).anyMatch(n -> !dead.contains(n))
                : dead.containsAll(bound);
    }

    private static boolean unplaced(Pod pod) {
        return pod.getStatus().getConditions().stream().anyMatch(c -> "Unschedulable".equals(c.getReason()));
    }

    /** Whether a container of it has run; until then its pod waits for a place or an image. */
    private static boolean begun(JobStatus status) {
        return Stream.of(status.getReady(), status.getSucceeded(), status.getFailed())
                .anyMatch(pods -> pods != null && pods > 0);
    }

    void withdraw(NodeFence fence, FencingMethod method, Attempt attempt) {
        api.job(namespace, name(fence, method, attempt.number())).ifPresent(api::delete);
    }

    /** Why it cannot be begun; empty if it was. */
    Optional<String> begin(NodeFence fence, FencingMethod method, Attempt attempt, Optional<Node> node,
            Duration timeout) {
        var wanted = method.getSpec().job().podTemplate();
        var template = api.podTemplate(namespace, wanted).map(PodTemplate::getTemplate);
        if (template.isEmpty()) {
            return Optional.of(missing(wanted));
        }
        api.job(namespace, name(fence, method, attempt.number())).filter(j -> misplaced(j, pods(j)))
                .ifPresent(api::delete);
        var off = new TreeSet<>(silent.get());
        off.remove(fence.getSpec().node());
        var job = job(fence, name(fence, method, attempt.number()), wanted, timeout,
                told(fence, node, off, template.get()));
        if (!off.isEmpty()) {
            job.getMetadata().setAnnotations(Map.of(Names.KEPT_OFF, String.join(",", off)));
        }
        api.create(job);
        return Optional.empty();
    }

    /**
     * Why it could not be begun now, or would never run; empty if nothing is known against it.
     *
     * @param selected names of the nodes that it is to fence
     * @param matchingNodes returns the names of the nodes on which a pod may run
     */
    Optional<Refusal> trouble(NodeFence trial, FencingMethod method, Set<String> selected,
            Function<PodSpec, Set<String>> matchingNodes) {
        var wanted = method.getSpec().job().podTemplate();
        var template = api.podTemplate(namespace, wanted).map(PodTemplate::getTemplate);
        if (template.isEmpty()) {
            return FenceActor.refuse(Reason.TemplateMissing, missing(wanted));
        }
        api.rehearse(job(trial, name(trial, method, 1), wanted, Duration.ofHours(1), told(trial, Optional.empty(),
                Set.of(), template.get())));
        var hosts = matchingNodes.apply(template.get().getSpec());
        var what = "PodTemplate " + namespace + "/" + wanted;
        if (hosts.isEmpty()) {
            return FenceActor.refuse(Reason.NowhereToRun,
                    what + " matches no node; correct its nodeSelector, nodeAffinity or nodeName, or label a node");
        }
        return hosts.size() == 1 && hosts.equals(selected)
                ? FenceActor.refuse(Reason.NowhereToRun, what + " restricts the Job to " + hosts.iterator().next()
                        + ", which is the node to be fenced; allow the Job to run on another node")
                : Optional.empty();
    }

    private String missing(String template) {
        return "PodTemplate " + namespace + "/" + template + " does not exist; create it";
    }

    private Job job(NodeFence fence, String name, String templateName, Duration timeout, PodTemplateSpec template) {
        // The chart's admission policy selects by this label which PodTemplate the Job must equal.
        var templateLabel = templateName.length() <= MAX_LABEL_LENGTH
                ? Map.of(Names.POD_TEMPLATE_LABEL, templateName)
                : Map.<String, String>of();
        return new JobBuilder().withNewMetadata().withNamespace(namespace).withName(name)
                .addToLabels("app.kubernetes.io/managed-by", "quorate").addToLabels(templateLabel)
                .addNewOwnerReference()
                .withApiVersion(fence.getApiVersion()).withKind(fence.getKind())
                .withName(fence.getMetadata().getName()).withUid(fence.getMetadata().getUid()).endOwnerReference()
                .endMetadata().withNewSpec().withBackoffLimit(0).withTtlSecondsAfterFinished(KEPT_SECONDS)
                .withActiveDeadlineSeconds(timeout.toSeconds())
                .withPodFailurePolicy("Never".equals(template.getSpec().getRestartPolicy()) ? UNDISTURBED : null)
                .withTemplate(template).endSpec().build();
    }

    /**
     * The containers are told which node; the pod never runs on that one.
     *
     * @param off other nodes where it would not begin: Kubernetes goes on calling them Ready for a while
     */
    private static PodTemplateSpec told(NodeFence fence, Optional<Node> node, Set<String> off,
            PodTemplateSpec template) {
        var spec = new PodTemplateSpecBuilder(template).editOrNewSpec()
                .withRestartPolicy(Optional.ofNullable(template.getSpec().getRestartPolicy())
                        .filter(p -> !p.equals("Always")).orElse("Never"))
                .editOrNewAffinity().editOrNewNodeAffinity()
                .editOrNewRequiredDuringSchedulingIgnoredDuringExecution();
        var asked = spec.hasNodeSelectorTerms() ? spec.buildNodeSelectorTerms() : List.of(new NodeSelectorTerm());
        // Of a field no more than one value may be named at once.
        var not = Stream.concat(Stream.of(fence.getSpec().node()), off.stream())
                .map(n -> new NodeSelectorRequirement("metadata.name", "NotIn", List.of(n))).toList();
        var terms = asked.stream().map(t -> new NodeSelectorTermBuilder(t).addAllToMatchFields(not).build()).toList();
        var built = spec.withNodeSelectorTerms(terms).endRequiredDuringSchedulingIgnoredDuringExecution()
                .endNodeAffinity().endAffinity().endSpec().build();
        var told = environment(fence, node);
        Stream.concat(built.getSpec().getInitContainers().stream(), built.getSpec().getContainers().stream())
                .forEach(c -> c.getEnv().addAll(told));
        return built;
    }

    private static List<EnvVar> environment(NodeFence fence, Optional<Node> node) {
        var addresses = node.map(Node::getStatus).map(s -> s.getAddresses()).orElse(List.of());
        var address = addresses.stream().filter(a -> a.getType().equals("InternalIP")).map(NodeAddress::getAddress)
                .findFirst().orElse("");
        return List.of(variable("QUORATE_NODE", fence.getSpec().node()),
                variable("QUORATE_BOOT_ID", fence.getSpec().bootId()), variable("QUORATE_NODE_ADDRESS", address),
                variable("QUORATE_PROVIDER_ID", Optional.ofNullable(fence.getSpec().machine())
                        .map(MachineSpec::providerId).orElse("")));
    }

    private static EnvVar variable(String name, String value) {
        return new EnvVarBuilder().withName(name).withValue(value).build();
    }

    /** At most 63 characters: the pods carry it as a label. */
    private static String name(NodeFence fence, FencingMethod method, int number) {
        return "quorate-fence-" + FenceRequest.digest(fence.getMetadata().getUid() + method.getMetadata().getUid())
                + "-" + number;
    }
}
