package io.quorate.observe.capacity;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimVolumeSource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodAffinity;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.PodAntiAffinity;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.quorate.api.v1alpha1.Names;
import io.quorate.observe.workload.PodRequests;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares what pods ask of the scheduler, and finds the rules that Quorate does not evaluate. */
final class SchedulingRules {

    private SchedulingRules() {}

    /** Returns whether the same nodes suit both pods. Quorate's own pin and tolerations are ignored. */
    static boolean areEqual(Pod one, Pod other) {
        return inputs(one).equals(inputs(other));
    }

    private static List<Object> inputs(Pod pod) {
        var spec = pod.getSpec();
        return Arrays.asList(Objects.requireNonNullElse(spec.getNodeSelector(), Map.of()),
                NodeTerms.withoutPin(pod).map(NodeTerms::describe).orElse(""), PodRequests.of(pod),
                spec.getTolerations().stream()
                        .filter(t -> t.getKey() == null || !Names.LOST_NODE_TAINTS.contains(t.getKey())).toList(),
                spec.getVolumes().stream().map(Volume::getPersistentVolumeClaim).filter(Objects::nonNull)
                        .map(PersistentVolumeClaimVolumeSource::getClaimName).sorted().toList(),
                spec.getTopologySpreadConstraints(),
                Optional.ofNullable(spec.getAffinity()).map(Affinity::getNodeAffinity)
                        .map(NodeAffinity::getPreferredDuringSchedulingIgnoredDuringExecution).orElse(List.of()),
                Optional.ofNullable(spec.getAffinity()).map(Affinity::getPodAffinity),
                Optional.ofNullable(spec.getAffinity()).map(Affinity::getPodAntiAffinity), hasHostPorts(spec),
                spec.getResourceClaims(),
                spec.getPriorityClassName(), spec.getRuntimeClassName(), spec.getSchedulerName());
    }

    /**
     * Returns the pod's rules that could exclude a node without Quorate knowing.
     *
     * @param ownLabels the labels by which the pod's workload selects its pods. A rule that selects only those has no effect,
     *     because the group runs one at a time
     */
    static List<String> unevaluated(Pod pod, Map<String, String> ownLabels) {
        var spec = pod.getSpec();
        var rules = new ArrayList<String>();
        if (hasHostPorts(spec)) {
            rules.add("host ports");
        }
        if (!affinity(spec).isEmpty()) {
            rules.add("required podAffinity");
        }
        if (antiAffinity(spec).stream()
                .anyMatch(term -> !term.getNamespaces().isEmpty() || term.getNamespaceSelector() != null
                        || !selectsOnly(term.getLabelSelector(), ownLabels))) {
            rules.add("required podAntiAffinity");
        }
        if (spec.getTopologySpreadConstraints().stream()
                .anyMatch(c -> "DoNotSchedule".equals(c.getWhenUnsatisfiable())
                        && !selectsOnly(c.getLabelSelector(), ownLabels))) {
            rules.add("topologySpreadConstraints");
        }
        if (!spec.getResourceClaims().isEmpty()) {
            rules.add("resourceClaims");
        }
        if (spec.getSchedulerName() != null && !spec.getSchedulerName().equals("default-scheduler")) {
            rules.add("custom scheduler");
        }
        return rules;
    }

    /** An absent selector matches no pod. */
    private static boolean selectsOnly(LabelSelector selector, Map<String, String> labels) {
        return selector == null || !labels.isEmpty() && labels.entrySet().stream()
                .allMatch(label -> label.getValue()
                        .equals(Objects.requireNonNullElse(selector.getMatchLabels(), Map.of()).get(label.getKey()))
                        || selector.getMatchExpressions().stream().anyMatch(e -> e.getKey().equals(label.getKey())
                                && e.getOperator().equals("In") && e.getValues().equals(List.of(label.getValue()))));
    }

    private static boolean hasHostPorts(PodSpec spec) {
        return Stream.concat(spec.getInitContainers().stream(), spec.getContainers().stream())
                .flatMap(c -> c.getPorts().stream()).anyMatch(port -> port.getHostPort() != null);
    }

    private static List<PodAffinityTerm> affinity(PodSpec spec) {
        return Optional.ofNullable(spec.getAffinity()).map(Affinity::getPodAffinity)
                .map(PodAffinity::getRequiredDuringSchedulingIgnoredDuringExecution).orElse(List.of());
    }

    private static List<PodAffinityTerm> antiAffinity(PodSpec spec) {
        return Optional.ofNullable(spec.getAffinity()).map(Affinity::getPodAntiAffinity)
                .map(PodAntiAffinity::getRequiredDuringSchedulingIgnoredDuringExecution).orElse(List.of());
    }
}
