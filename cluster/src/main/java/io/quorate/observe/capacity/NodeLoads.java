package io.quorate.observe.capacity;

import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.observe.workload.PodReading;
import io.quorate.observe.workload.PodRequests;
import io.quorate.port.Api;
import io.quorate.port.ApiException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * What the pods on a node ask of it, in sums. They come from the API server's cache, and are known for a moment: the
 * groups of a node that was lost all want to know the same of the next one.
 */
final class NodeLoads {

    private static final Duration MOMENT = Duration.ofSeconds(5);
    /** For glances at groups that rest. */
    private static final Duration KEPT = Duration.ofMinutes(10);
    private static final Set<String> ENDED = Set.of("Succeeded", "Failed");

    /**
     * @param group whose pods they are; empty for those of none
     * @param priority of each of them
     * @param requests of all of them
     */
    record Load(String group, int priority, Map<String, Long> requests) {}

    private record Known(long at, List<Load> loads) {}

    private final Api api;
    private final LongSupplier nanoTime;
    private final LongSupplier asked;
    private final Map<String, Known> known = new ConcurrentHashMap<>();

    /** @param asked when the present look began, or, in a glance, the last one */
    NodeLoads(Api api, LongSupplier nanoTime, LongSupplier asked) {
        this.api = api;
        this.nanoTime = nanoTime;
        this.asked = asked;
    }

    List<Load> of(String node) {
        var now = nanoTime.getAsLong();
        var last = known.get(node);
        if (last != null && last.at() - asked.getAsLong() > -MOMENT.toNanos()) {
            return last.loads();
        }
        var loads = sums(pods(node));
        known.values().removeIf(k -> now - k.at() > KEPT.toNanos());
        known.put(node, new Known(now, loads));
        return loads;
    }

    private static List<Load> sums(List<Pod> pods) {
        return pods.stream().filter(p -> ENDED.stream().noneMatch(e -> e.equals(p.getStatus().getPhase())))
                .collect(Collectors.groupingBy(NodeLoads::group, Collectors.groupingBy(NodeLoads::priority,
                        Collectors.reducing(Map.of(), PodRequests::of, PodRequests::together))))
                .entrySet().stream().flatMap(g -> g.getValue().entrySet().stream()
                        .map(p -> new Load(g.getKey(), p.getKey(), p.getValue())))
                .toList();
    }

    /** Without a right to the pods of other namespaces only what groups were allotted is known. */
    private List<Pod> pods(String node) {
        try {
            return api.podsBound(node);
        } catch (ApiException e) {
            if (e.code() == HttpURLConnection.HTTP_FORBIDDEN) {
                return List.of();
            }
            throw e;
        }
    }

    static int priority(Pod pod) { return Objects.requireNonNullElse(pod.getSpec().getPriority(), 0); }

    private static String group(Pod pod) {
        return PodReading.group(pod).map(g -> pod.getMetadata().getNamespace() + "/" + g).orElse("");
    }
}
