package io.quorate.observe.workload;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStrategy;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.quorate.api.v1alpha1.Names;
import io.quorate.core.record.Workload;
import io.quorate.port.ApiReader;
import io.quorate.port.objects.PodTemplates;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** What makes a group's pods, and whether it has the shape that a group needs. */
public final class WorkloadReading {

    /**
     * @param revision the revision that a StatefulSet would make a pod of now; absent where that can't be said
     * @param maker what makes its pods, where there may be others than those that carry the group's label
     * @param kept the one pod that a StatefulSet wants; it removes others only once that is ready
     * @param aside pods at the gate that are not the next one, by uid: why, and what would help
     */
    public record Found(Workload workload, Optional<String> revision, Optional<Maker> maker, Optional<String> kept,
            Map<String, String> aside) {

        public Found(Workload workload) {
            this(workload, Optional.empty(), Optional.empty(), Optional.empty(), Map.of());
        }

        private Found settingAside(Map<String, String> others) {
            return new Found(workload, revision, maker, kept, others);
        }
    }

    /**
     * A controller, and how its pods are recognized.
     *
     * @param containers for a controller without a known selector: the names of the containers of its pods
     */
    public record Maker(Controller controller, Map<String, String> selector, Set<String> containers) {
        public Maker(Controller controller, Map<String, String> selector) { this(controller, selector, Set.of()); }
    }

    /** @param kind includes the API group, as in {@code Rollout.argoproj.io}, unless the kind is one of Kubernetes' own */
    record Controller(String kind, String name) {
        static Controller of(OwnerReference owner) {
            var api = owner.getApiVersion();
            return new Controller(OWN.contains(api) ? owner.getKind() : owner.getKind() + "." + api.split("/", -1)[0],
                    owner.getName());
        }

        static Controller of(Workload.Valid workload) { return new Controller(workload.kind(), workload.name()); }

        String words() { return kind + " " + name; }
    }

    private static final Set<String> OWN = Set.of("v1", "apps/v1", "batch/v1");
    private static final Found NONE = new Found(new Workload.None());

    private final ApiReader api;
    private final IdleReading idle;

    public WorkloadReading(ApiReader api) {
        this.api = api;
        this.idle = new IdleReading(api);
    }

    /**
     * What makes the pods of a resource.
     *
     * @param last what made the one that was let through last: as long as it makes them, others do not take its place
     * @param since when that one had stopped
     * @param finished whether it had done the work of a Job
     */
    public Found of(String namespace, String group, String resource, List<Pod> pods, Optional<Workload.Valid> last,
            Instant since, boolean finished) {
        if (pods.isEmpty()) {
            return last.map(w -> new Found(w.kind().equals(Workload.JOB) && api.job(namespace, w.name()).isEmpty()
                    ? idle.afterJob(namespace, group, resource, w.name(), finished)
                    : idle.of(namespace, group, resource, w, since))).orElse(NONE);
        }
        var makers = new LinkedHashMap<Pod, Controller>();
        for (var pod : pods) {
            controller(pod).ifPresentOrElse(owner -> maker(namespace, owner).ifPresent(m -> makers.put(pod, m)),
                    () -> makers.put(pod, new Controller(Workload.POD, pod.getMetadata().getName())));
        }
        var all = new LinkedHashSet<>(makers.values());
        var former = last.map(Controller::of);
        if (all.isEmpty()) {
            return NONE;
        }
        // An opaque controller without pods may be gone, so it does not keep its place.
        var next = last.filter(w -> !all.equals(Set.of(former.get())) && (!w.isOpaque() || all.contains(former.get())))
                .map(w -> idle.of(namespace, group, resource, w, since)).filter(WorkloadReading::goesOn);
        if (next.isPresent() && !all.contains(former.get()) && next.get() instanceof Workload.Refused) {
            return aside(new Found(next.get()), makers, former.get(), resource);
        }
        return next.flatMap(_ -> former).or(() -> single(makers, former))
                .map(own -> aside(check(namespace, group, own, makers), makers, own, resource))
                .orElseGet(() -> invalid("several workloads carry the group's label ("
                        + String.join(", ", all.stream().map(Controller::words).toList())
                        + "); keep the label in only one pod template" + parts(resource)));
    }

    /**
     * What is to make the first pod of a resource, and why there is none: it may be refused, or not asked for.
     *
     * @param makers whose next pod will be of the group
     */
    public Found first(String namespace, String group, String resource, List<HasMetadata> makers) {
        Function<HasMetadata, Workload> first = w -> idle.of(namespace, group, resource,
                new Workload.Valid(w.getKind(), w.getMetadata().getName()),
                Instant.parse(w.getMetadata().getCreationTimestamp()).minusSeconds(1));
        return new Found(makers.stream().map(first).filter(w -> !(w instanceof Workload.None))
                .min(Comparator.comparing(w -> goesOn(w) ? 0 : 1))
                .or(() -> api.openJobs(namespace).stream()
                        .filter(j -> PodTemplates.group(j).equals(Optional.of(group))).map(first)
                        .filter(WorkloadReading::goesOn).findFirst())
                .orElseGet(() -> idle.scheduled(namespace, group, resource)));
    }

    /** Whether the next pod of it is to come. */
    private static boolean goesOn(Workload workload) {
        return workload instanceof Workload.Valid || workload instanceof Workload.Refused;
    }

    /**
     * Of those that nothing is known of the only one, or the only one of which a pod runs; while none does, the only one that
     * is no Job: charts give the label of their workload to their hooks and CronJobs, too.
     */
    private static Optional<Controller> single(Map<Pod, Controller> makers, Optional<Controller> former) {
        var all = makers.values().stream().distinct().toList();
        var others = all.stream().filter(m -> former.filter(m::equals).isEmpty()).toList();
        var running = makers.keySet().stream().filter(p -> !PodReading.gated(p)).map(makers::get)
                .filter(others::contains).distinct().toList();
        var lasting = others.stream().filter(m -> !m.kind().equals(Workload.JOB)).toList();
        return Stream.of(all, others, running.isEmpty() ? lasting : running).filter(some -> some.size() == 1)
                .map(List::getFirst).findFirst();
    }

    /** With what waits at the gate beside the pod that the group runs. */
    private static Found aside(Found found, Map<Pod, Controller> makers, Controller own, String resource) {
        var aside = new HashMap<>(found.aside());
        makers.keySet().stream().filter(PodReading::gated).forEach(pod -> {
            var maker = makers.get(pod);
            if (!maker.equals(own)) {
                var job = maker.kind().equals(Workload.JOB);
                aside.put(pod.getMetadata().getUid(), maker.words() + " is not the group's workload, which is "
                        + own.words() + "; remove the label " + Names.GROUP_LABEL + " from the pod template of "
                        + (job ? "its CronJob or chart" : maker.words()) + parts(resource)
                        + (job
                                ? "; a Job's own template cannot change, so afterwards run: kubectl -n "
                                        + pod.getMetadata().getNamespace() + " delete job " + maker.name()
                                : ""));
            } else {
                found.kept().filter(k -> !k.equals(pod.getMetadata().getName())).ifPresent(
                        k -> aside.put(pod.getMetadata().getUid(),
                                own.words() + " deletes this pod once " + k + " is ready"));
            }
        });
        return found.settingAside(aside);
    }

    /** How several workloads run in one group. */
    private static String parts(String resource) {
        return ", or, to run both on the same node, label the second template " + Names.RESOURCE_LABEL
                + ": NAME and list both " + resource + " and NAME in spec.resources";
    }

    private static Optional<OwnerReference> controller(HasMetadata object) {
        return object.getMetadata().getOwnerReferences().stream().filter(o -> Boolean.TRUE.equals(o.getController()))
                .findFirst();
    }

    /** Empty for a ReplicaSet that is gone: its pods follow it, and say nothing about the workload there is now. */
    private Optional<Controller> maker(String namespace, OwnerReference owner) {
        var direct = Controller.of(owner);
        return direct.kind().equals("ReplicaSet")
                ? api.replicaSet(namespace, owner.getName())
                        .map(set -> controller(set).map(Controller::of).orElse(direct))
                : Optional.of(direct);
    }

    private Found check(String namespace, String group, Controller controller, Map<Pod, Controller> makers) {
        var name = controller.name();
        var pods = makers.keySet().stream().filter(p -> makers.get(p).equals(controller)).toList();
        return switch (controller.kind()) {
            case "StatefulSet" -> api.statefulSet(namespace, name).map(s -> statefulSet(s, controller, group, pods))
                    .orElse(NONE);
            case "Deployment" ->
                api.deployment(namespace, name).map(d -> deployment(d, controller, group, pods)).orElse(NONE);
            case Workload.JOB -> api.job(namespace, name).map(j -> job(j, controller, group)).orElse(NONE);
            case Workload.POD -> new Found(new Workload.Valid(controller.kind(), name));
            case "DaemonSet", "Node" ->
                invalid(controller.words() + " ties each of its pods to one node, so they cannot move; use a"
                        + " StatefulSet or Deployment instead");
            default -> pods.isEmpty()
                    ? new Found(new Workload.Valid(controller.kind(), name))
                    : other(controller, group, pods);
        };
    }

    /** Checks what can be checked of any other controller: the ReplicaSets through which it creates its pods, if it uses any. */
    private Found other(Controller controller, String group, List<Pod> pods) {
        var sets = pods.stream().filter(p -> p.getMetadata().getDeletionTimestamp() == null).flatMap(p -> controller(p)
                .filter(owner -> Controller.of(owner).kind().equals("ReplicaSet"))
                .flatMap(owner -> api.replicaSet(p.getMetadata().getNamespace(), owner.getName())).stream()).toList();
        var workload = sets.stream()
                .flatMap(set -> unlabelled(new Controller("ReplicaSet", set.getMetadata().getName()),
                        set.getSpec().getTemplate(), group).stream())
                .findFirst().<Workload>map(problem -> new Workload.Invalid(List.of(problem)))
                .orElse(new Workload.Valid(controller.kind(), controller.name()));
        var maker = sets.isEmpty()
                ? new Maker(controller, Map.of(), ControlledPods.containers(pods.getFirst()))
                : new Maker(controller, ControlledPods.selectorOfAllRevisions(sets.getFirst()));
        return new Found(workload, Optional.empty(), Optional.of(maker), Optional.empty(),
                ControlledPods.surplus(controller, pods));
    }

    private static Found job(Job job, Controller controller, String group) {
        var problem = tooMany(controller, "parallelism", job.getSpec().getParallelism())
                .or(() -> templateProblem(controller, job.getSpec().getTemplate(), group));
        return found(controller, problem, Optional.empty(), job.getSpec().getSelector(), Optional.empty());
    }

    private static Found statefulSet(StatefulSet set, Controller controller, String group, List<Pod> pods) {
        var problem = tooMany(controller, "replicas", set.getSpec().getReplicas())
                .or(() -> templateProblem(controller, set.getSpec().getTemplate(), group))
                .or(() -> HeldRollout.problem(set, pods));
        var first = set.getSpec().getOrdinals() == null ? null : set.getSpec().getOrdinals().getStart();
        return found(controller, problem, HeldRollout.revision(set), set.getSpec().getSelector(),
                Optional.of(controller.name() + "-" + Objects.requireNonNullElse(first, 0)));
    }

    private Found deployment(Deployment deployment, Controller controller, String group, List<Pod> pods) {
        var sets = pods.stream().flatMap(p -> controller(p).stream())
                .flatMap(owner -> api.replicaSet(deployment.getMetadata().getNamespace(), owner.getName()).stream());
        var problem = tooMany(controller, "replicas", deployment.getSpec().getReplicas())
                .or(() -> surges(deployment.getSpec().getStrategy())
                        ? Optional.of(controller.words()
                                + ": spec.strategy starts the new pod while the old one is still running; "
                                + strategyRemedy(deployment.getMetadata()))
                        : templateProblem(controller, deployment.getSpec().getTemplate(), group))
                .or(() -> HeldRollout.problem(deployment, sets));
        return found(controller, problem, Optional.empty(), deployment.getSpec().getSelector(), Optional.empty());
    }

    /** Helm 4 applies on the server side: it conflicts with a patch, and cannot change an existing Deployment to Recreate. */
    private static String strategyRemedy(ObjectMeta deployment) {
        return Optional.ofNullable(deployment.getAnnotations()).map(a -> a.get("meta.helm.sh/release-name"))
                .map(release -> "in the values of Helm release " + release
                        + ", set the strategy's rollingUpdate to maxSurge: 0 and"
                        + " maxUnavailable: 1, and run helm upgrade; a kubectl patch would conflict with the next upgrade")
                .orElse("set it to Recreate: kubectl -n " + deployment.getNamespace() + " patch deployment "
                        + deployment.getName()
                        + " -p '{\"spec\":{\"strategy\":{\"type\":\"Recreate\",\"rollingUpdate\":null}}}'");
    }

    /** Whether it adds a pod to the one that there is: any share of one is rounded up, and a quarter is the default. */
    private static boolean surges(DeploymentStrategy strategy) {
        if (strategy != null && "Recreate".equals(strategy.getType())) {
            return false;
        }
        var rolling = strategy == null ? null : strategy.getRollingUpdate();
        var surge = rolling == null || rolling.getMaxSurge() == null ? "25%" : rolling.getMaxSurge().getValue();
        return !surge.toString().matches("0+%?");
    }

    private static Optional<String> tooMany(Controller controller, String field, Integer number) {
        return number == null || number <= 1
                ? Optional.empty()
                : Optional.of(controller.words() + ": spec." + field + " is " + number
                        + ", but a group runs only one instance; set it to 1");
    }

    private static Optional<String> templateProblem(Controller controller, PodTemplateSpec template, String group) {
        return unlabelled(controller, template, group).or(() -> Optional.ofNullable(template)
                .map(PodTemplateSpec::getSpec)
                .map(PodSpec::getNodeName).filter(node -> !node.isEmpty())
                .map(node -> controller.words() + ": spec.template.spec.nodeName is " + node
                        + ", so its next pod would bypass the"
                        + " scheduling gate and be rejected; remove nodeName, because Quorate chooses the node"));
    }

    /** What it makes next would not wait at the gate, while this group believes that nothing runs. */
    private static Optional<String> unlabelled(Controller controller, PodTemplateSpec template, String group) {
        return template == null || group.equals(labels(template.getMetadata()).get(Names.GROUP_LABEL))
                ? Optional.empty()
                : Optional.of(controller.words() + ": spec.template.metadata.labels lacks " + Names.GROUP_LABEL + ": "
                        + group + ", so its next pod would start without the scheduling gate; add the label");
    }

    private static Map<String, String> labels(ObjectMeta meta) {
        return meta == null || meta.getLabels() == null ? Map.of() : meta.getLabels();
    }

    private static Found found(Controller controller, Optional<String> problem, Optional<String> revision,
            LabelSelector selector, Optional<String> kept) {
        var named = new Workload.Valid(controller.kind(), controller.name());
        var workload = problem.<Workload>map(p -> new Workload.Invalid(List.of(p), Optional.of(named))).orElse(named);
        return new Found(workload, problem.isPresent() ? Optional.empty() : revision, Optional
                .ofNullable(selector).map(LabelSelector::getMatchLabels).map(labels -> new Maker(controller, labels)),
                problem.isPresent() ? Optional.empty() : kept, Map.of());
    }

    /**
     * Pods that it may have made and that do not carry the label of this group: its template did not name it then. What has
     * lost its controller counts, too; a pod of another group that never had one is a workload of its own.
     */
    public List<Pod> others(String namespace, String group, Maker maker) {
        if (!maker.containers().isEmpty()) {
            // An operator's object may also own pods with other roles, which have other containers.
            return api.podsWithLabels(namespace, Map.of()).stream()
                    .filter(p -> !PodReading.group(p).equals(Optional.of(group))
                            && ControlledPods.containers(p).equals(maker.containers()))
                    .filter(p -> controller(p).map(Controller::of).filter(maker.controller()::equals).isPresent())
                    .toList();
        }
        return maker.selector().isEmpty()
                ? List.of()
                : api.podsWithLabels(namespace, maker.selector()).stream()
                        .filter(p -> !PodReading.group(p).equals(Optional.of(group)))
                        .filter(p -> controller(p).map(owner -> maker(namespace, owner)
                                .map(maker.controller()::equals).orElse(true))
                                .orElse(PodReading.group(p).isEmpty()))
                        .toList();
    }

    private static Found invalid(String problem) {
        return new Found(new Workload.Invalid(List.of(problem)));
    }
}
