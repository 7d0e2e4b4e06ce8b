package io.quorate.observe.capacity;

import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.core.record.Allocation;
import io.quorate.observe.workload.PodReading;
import io.quorate.observe.workload.PodRequests;
import io.quorate.port.ApiException;
import io.quorate.port.ApiReader;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** Sums the resource requests of the pods on a node. The pods come from the API server's watch cache. */
public final class NodeLoads {

    private static final Set<String> TERMINAL_PHASES = Set.of("Succeeded", "Failed");

    /**
     * The total requests of the pods that have the same group and priority.
     *
     * @param group namespace and name of the group; empty for pods outside any group
     */
    record Load(String group, int priority, Map<String, Long> requests) {}

    private record Summary(List<Load> loads, List<ClaimUser> claimUsers) {}

    private final ApiReader api;
    private final RecentReads<String, Summary> byNode;

    public NodeLoads(ApiReader api, LongSupplier nanoTime) {
        this.api = api;
        byNode = new RecentReads<>(nanoTime, node -> summarize(pods(node)));
    }

    /** @param liveReadsSince see {@link RecentReads#get} */
    List<Load> of(String node, long liveReadsSince) {
        return byNode.get(node, liveReadsSince).loads();
    }

    public List<ClaimUser> claimUsers(String node, long liveReadsSince) {
        return byNode.get(node, liveReadsSince).claimUsers();
    }

    private static Summary summarize(List<Pod> pods) { return new Summary(sums(pods), ClaimUser.of(pods)); }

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
