package io.quorate.observe.capacity;

import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.core.record.Allocation;
import io.quorate.observe.workload.PodReading;
import io.quorate.observe.workload.PodRequests;
import io.quorate.port.ApiException;
import io.quorate.port.ApiReader;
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
 * Sums the resource requests of the pods on a node. The pods come from the API server's watch cache. The sums are shared for a few
 * seconds, because all groups of a failed node evaluate the same candidate nodes.
 */
public final class NodeLoads {

    private static final Duration MAX_AGE = Duration.ofSeconds(5);
    /** Entries are kept longer than {@link #MAX_AGE}, because the cached passes of idle groups still use them. */
    private static final Duration RETENTION = Duration.ofMinutes(10);
    private static final Set<String> TERMINAL_PHASES = Set.of("Succeeded", "Failed");

    /**
     * The total requests of the pods that have the same group and priority.
     *
     * @param group namespace and name of the group; empty for pods outside any group
     */
    record Load(String group, int priority, Map<String, Long> requests) {}

    private record Entry(long readAt, List<Load> loads, List<ClaimUser> claimUsers) {}

    private final ApiReader api;
    private final LongSupplier nanoTime;
    private final Map<String, Entry> byNode = new ConcurrentHashMap<>();

    public NodeLoads(ApiReader api, LongSupplier nanoTime) {
        this.api = api;
        this.nanoTime = nanoTime;
    }

    /**
     * Returns the loads on a node as of at most {@link #MAX_AGE} before the given time.
     *
     * @param liveReadsSince when the group's latest live pass began, or the age limit that a later resync has set
     */
    List<Load> of(String node, long liveReadsSince) { return entry(node, liveReadsSince).loads(); }

    /** Like {@link #of}, for the claims of the node's pods. */
    public List<ClaimUser> claimUsers(String node, long liveReadsSince) {
        return entry(node, liveReadsSince).claimUsers();
    }

    private Entry entry(String node, long liveReadsSince) {
        var now = nanoTime.getAsLong();
        var last = byNode.get(node);
        if (last != null && liveReadsSince - last.readAt() < MAX_AGE.toNanos()) {
            return last;
        }
        var pods = pods(node);
        var next = new Entry(now, sums(pods), ClaimUser.of(pods));
        byNode.values().removeIf(entry -> now - entry.readAt() > RETENTION.toNanos());
        byNode.put(node, next);
        return next;
    }

    private static List<Load> sums(List<Pod> pods) {
        return pods.stream().filter(p -> !hasTerminated(p))
                .collect(Collectors.groupingBy(NodeLoads::group, Collectors.groupingBy(NodeLoads::priority,
                        Collectors.reducing(Map.of(),
                                pod -> PodRequests.together(PodRequests.of(pod), Allocation.ONE_POD),
                                PodRequests::together))))
                .entrySet().stream().flatMap(g -> g.getValue().entrySet().stream()
                        .map(p -> new Load(g.getKey(), p.getKey(), p.getValue())))
                .toList();
    }

    /** If RBAC forbids listing pods in all namespaces, only the reservations in the node record count. */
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

    static boolean hasTerminated(Pod pod) {
        return TERMINAL_PHASES.stream().anyMatch(phase -> phase.equals(pod.getStatus().getPhase()));
    }

    static int priority(Pod pod) { return Objects.requireNonNullElse(pod.getSpec().getPriority(), 0); }

    private static String group(Pod pod) {
        return PodReading.group(pod).map(g -> pod.getMetadata().getNamespace() + "/" + g).orElse("");
    }
}
