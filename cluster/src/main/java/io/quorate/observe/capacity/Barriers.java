package io.quorate.observe.capacity;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.quorate.core.state.Barrier;
import io.quorate.observe.node.Nodes;
import io.quorate.port.objects.ClaimedVolumes;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What the scheduler would keep a group's pods off a node for: taints, labels, volumes. In words, the same each time. */
public final class Barriers {

    /** What the operator has its own answers to. */
    private static final Set<String> OWN_CONCERN = Set.of("node.kubernetes.io/not-ready",
            "node.kubernetes.io/unreachable", "node.kubernetes.io/unschedulable", Nodes.OUT_OF_SERVICE);

    private static final List<String> KEEP_OFF = List.of("NoSchedule", "NoExecute");

    private Barriers() {}

    /**
     * @param pods of the group
     * @param volumes by name, where the volumes that they use can be reached from
     */
    static List<Barrier> of(Node node, List<Pod> pods, Map<String, NodeSelector> volumes) {
        var labels = Optional.ofNullable(node.getMetadata().getLabels()).orElse(Map.of());
        var barriers = new LinkedHashSet<Barrier>();
        pods.forEach(p -> taints(node, p, Barriers::stays).forEach(barriers::add));
        pods.forEach(p -> selector(labels, p.getSpec()).forEach(barriers::add));
        pods.forEach(p -> topologySpread(labels, p.getSpec()).forEach(barriers::add));
        pods.stream().flatMap(p -> NodeTerms.withoutPin(p).stream()).filter(terms -> !terms.match(node))
                .forEach(terms -> barriers
                        .add(new Barrier("the node does not match the pod's nodeAffinity: " + terms.describe(),
                                "matches " + terms.describe(), true)));
        new TreeMap<>(volumes).forEach((volume, selector) -> {
            var terms = NodeTerms.of(selector);
            if (!terms.match(node)) {
                barriers.add(new Barrier(
                        "volume " + volume + " is accessible only from nodes that match " + terms.describe(),
                        "matches " + terms.describe(), true));
            }
        });
        return List.copyOf(barriers);
    }

    /** Returns whether the node has the name and the labels that a pod requires. Taints and capacity are not considered. */
    public static boolean selects(PodSpec spec, Node node) {
        var labels = Optional.ofNullable(node.getMetadata().getLabels()).orElse(Map.of());
        return (blank(spec.getNodeName()) || spec.getNodeName().equals(node.getMetadata().getName()))
                && selector(labels, spec).findAny().isEmpty()
                && NodeTerms.of(spec).map(t -> t.match(node)).orElse(true);
    }

    /** Claims whose volume is to be made on another node: the scheduler takes the pod nowhere else until then. */
    static Stream<Barrier> promised(Node node, List<PersistentVolumeClaim> claims) {
        return claims.stream().filter(c -> blank(c.getSpec().getVolumeName())).flatMap(c -> Optional
                .ofNullable(c.getMetadata().getAnnotations()).map(a -> a.get(ClaimedVolumes.SELECTED_NODE)).stream()
                .filter(n -> !n.equals(node.getMetadata().getName())).map(n -> "PersistentVolumeClaim "
                        + c.getMetadata().getName()
                        + " is assigned to node " + n + " and has no volume yet; if " + n + " does not come back,"
                        + " remove the assignment: kubectl -n " + c.getMetadata().getNamespace() + " annotate pvc "
                        + c.getMetadata().getName() + " " + ClaimedVolumes.SELECTED_NODE + "-"))
                .distinct().sorted()
                .map(why -> new Barrier(why, "can use the claims of the pod", true));
    }

    /** Taints that one of the pods does not tolerate, and that usually go by themselves. */
    static List<Barrier> taints(Node node, List<Pod> pods) {
        return pods.stream().flatMap(p -> taints(node, p, t -> !stays(t))).distinct().toList();
    }

    /** What a node is for does not change: a control plane keeps its taint. */
    private static boolean stays(Taint taint) {
        return taint.getKey().startsWith("node-role.kubernetes.io/");
    }

    /** Returns the {@code PreferNoSchedule} taints that one of the pods does not tolerate. */
    static List<String> softTaints(Node node, List<Pod> pods) {
        return pods.stream().flatMap(pod -> untolerated(node, pod))
                .filter(t -> "PreferNoSchedule".equals(t.getEffect()))
                .map(Barriers::describe).distinct().toList();
    }

    private static Stream<Barrier> taints(Node node, Pod pod, Predicate<Taint> which) {
        return untolerated(node, pod).filter(which)
                .filter(t -> KEEP_OFF.stream().anyMatch(e -> e.equals(t.getEffect())))
                .map(t -> new Barrier("taint " + describe(t) + " is not tolerated",
                        "does not have the taint " + describe(t), stays(t)));
    }

    private static Stream<Taint> untolerated(Node node, Pod pod) {
        return node.getSpec().getTaints().stream().filter(t -> !OWN_CONCERN.contains(t.getKey()))
                .filter(t -> pod.getSpec().getTolerations().stream().noneMatch(x -> tolerates(x, t)));
    }

    private static String describe(Taint taint) {
        return taint.getKey() + (taint.getValue() == null ? "" : "=" + taint.getValue()) + ":" + taint.getEffect();
    }

    private static boolean tolerates(Toleration toleration, Taint taint) {
        var effect = blank(toleration.getEffect()) || toleration.getEffect().equals(taint.getEffect());
        var key = blank(toleration.getKey()) || toleration.getKey().equals(taint.getKey());
        return effect && key && switch (Objects.requireNonNullElse(toleration.getOperator(), "Equal")) {
            case "Exists" -> true;
            case "Equal", "" -> Objects.requireNonNullElse(toleration.getValue(), "")
                    .equals(Objects.requireNonNullElse(taint.getValue(), ""));
            default -> false;
        };
    }

    private static Stream<Barrier> selector(Map<String, String> labels, PodSpec spec) {
        return Optional.ofNullable(spec.getNodeSelector()).orElse(Map.of()).entrySet().stream()
                .filter(e -> !e.getValue().equals(labels.get(e.getKey()))).map(e -> e.getKey() + "=" + e.getValue())
                .sorted().map(label -> missingLabel(label, "nodeSelector requires"));
    }

    private static Barrier missingLabel(String label, String rule) {
        return new Barrier("the node lacks the label " + label + ", which the pod's " + rule, "has the label " + label,
                true);
    }

    private static Stream<Barrier> topologySpread(Map<String, String> labels, PodSpec spec) {
        return spec.getTopologySpreadConstraints().stream()
                .filter(c -> "DoNotSchedule".equals(c.getWhenUnsatisfiable()))
                .map(TopologySpreadConstraint::getTopologyKey).filter(key -> !labels.containsKey(key))
                .map(key -> missingLabel(key, "topologySpreadConstraints require"));
    }

    private static boolean blank(String text) { return text == null || text.isEmpty(); }
}
