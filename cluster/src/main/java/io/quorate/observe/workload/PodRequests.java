package io.quorate.observe.workload;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * What a pod asks of a node, as the scheduler counts it: its containers and sidecars, or the largest init container
 * with the sidecars before it if that is more; what the pod as a whole asks for outranks that; then its overhead. While a
 * pod is resized in place, each counts with the largest of what it is to have, what it was allotted, and what it has.
 * Figures in thousandths of each resource's unit.
 */
public final class PodRequests {

    private static final BigDecimal MOST = BigDecimal.valueOf(Long.MAX_VALUE);

    private PodRequests() {}

    public static Map<String, Long> of(Pod pod) {
        var spec = pod.getSpec();
        var running = new TreeMap<String, Long>();
        var starting = new TreeMap<String, Long>();
        for (var container : spec.getInitContainers()) {
            var asked = requests(pod, container);
            if (sidecar(container)) {
                add(running, asked);
                running.forEach((what, amount) -> starting.merge(what, amount, Math::max));
            } else {
                var peak = new TreeMap<>(running);
                add(peak, asked);
                peak.forEach((what, amount) -> starting.merge(what, amount, Math::max));
            }
        }
        spec.getContainers().forEach(c -> add(running, requests(pod, c)));
        starting.forEach((what, amount) -> running.merge(what, amount, Math::max));
        running.putAll(whole(pod));
        add(running, thousandths(spec.getOverhead()));
        // Names alone, of which a pod may have thousands, would fill the node's record.
        running.values().removeIf(amount -> amount == 0);
        return running;
    }

    private static Map<String, Long> requests(Pod pod, Container container) {
        var status = Optional.ofNullable(pod.getStatus()).stream()
                .flatMap(s -> Stream.concat(s.getInitContainerStatuses().stream(), s.getContainerStatuses().stream()))
                .filter(s -> s.getName().equals(container.getName())).findFirst();
        return resized(pod, requests(container.getResources()), status.map(s -> requests(s.getResources())),
                status.map(s -> thousandths(s.getAllocatedResources())));
    }

    /** Nothing where the pod asks only by its containers. */
    private static Map<String, Long> whole(Pod pod) {
        var asked = requests(pod.getSpec().getResources());
        var status = Optional.ofNullable(pod.getStatus()).filter(_ -> !asked.isEmpty());
        return resized(pod, asked, status.map(s -> requests(s.getResources())),
                status.map(s -> thousandths(s.getAllocatedResources())));
    }

    private static Map<String, Long> resized(Pod pod, Map<String, Long> wanted, Optional<Map<String, Long>> actual,
            Optional<Map<String, Long>> allotted) {
        var had = new TreeMap<String, Long>();
        Stream.of(actual, allotted).flatMap(Optional::stream)
                .forEach(all -> all.forEach((what, amount) -> had.merge(what, amount, Math::max)));
        if (had.isEmpty() || !impossible(pod)) {
            wanted.forEach((what, amount) -> had.merge(what, amount, Math::max));
        }
        return had;
    }

    /** Whether the kubelet has said that the node can never give what is wanted by now. */
    private static boolean impossible(Pod pod) {
        return Optional.ofNullable(pod.getStatus()).stream().flatMap(s -> s.getConditions().stream())
                .anyMatch(c -> c.getType().equals("PodResizePending") && "Infeasible".equals(c.getReason()));
    }

    private static boolean sidecar(Container container) { return "Always".equals(container.getRestartPolicy()); }

    private static void add(Map<String, Long> sum, Map<String, Long> more) {
        more.forEach((what, amount) -> sum.merge(what, amount, PodRequests::sum));
    }

    /** What is more than all there can be is all there can be. */
    static long sum(long one, long other) {
        return BigDecimal.valueOf(one).add(BigDecimal.valueOf(other)).min(MOST).longValue();
    }

    private static Map<String, Long> requests(ResourceRequirements resources) {
        return thousandths(resources == null ? null : resources.getRequests());
    }

    public static Map<String, Long> thousandths(Map<String, Quantity> quantities) {
        var amounts = new TreeMap<String, Long>();
        Optional.ofNullable(quantities).orElse(Map.of()).forEach((what, quantity) -> amounts.put(what,
                Quantity.getAmountInBytes(quantity).movePointRight(3).setScale(0, RoundingMode.CEILING).min(MOST)
                        .longValue()));
        return amounts;
    }

    /** What two ask for together. */
    public static Map<String, Long> together(Map<String, Long> one, Map<String, Long> other) {
        return merged(one, other, PodRequests::sum);
    }

    /** Of each resource the larger amount. */
    public static Map<String, Long> larger(Map<String, Long> one, Map<String, Long> other) {
        return merged(one, other, Math::max);
    }

    private static Map<String, Long> merged(Map<String, Long> one, Map<String, Long> other, BinaryOperator<Long> how) {
        var merged = new TreeMap<>(one);
        other.forEach((what, amount) -> merged.merge(what, amount, how));
        return merged;
    }
}
