package io.quorate.observe.capacity;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.quorate.observe.policy.LabelSelectors;
import io.quorate.observe.workload.PodReading;
import io.quorate.port.ApiException;
import io.quorate.port.ApiReader;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the pods that a preferred rule of another pod selects. */
public final class PeerPods {

    private static final Logger LOG = LoggerFactory.getLogger(PeerPods.class);

    /** @param group the value of its group label, or an empty text */
    record Peer(String node, String group) {}

    private record Query(String namespace, LabelSelector selector) {}

    private final ApiReader api;
    private final RecentReads<Query, List<Peer>> results;

    public PeerPods(ApiReader api, LongSupplier nanoTime) {
        this.api = api;
        results = new RecentReads<>(nanoTime, this::list);
    }

    List<Peer> of(String namespace, LabelSelector selector, long liveReadsSince) {
        return results.get(new Query(namespace, selector), liveReadsSince);
    }

    /** A preference is not worth delaying a failover, so an error counts as no pods. */
    private List<Peer> list(Query query) {
        try {
            return api
                    .podsWithLabels(
                            query.namespace(), Objects.requireNonNullElse(query.selector().getMatchLabels(), Map.of()))
                    .stream()
                    .filter(pod -> pod.getSpec().getNodeName() != null && !NodeLoads.hasTerminated(pod)
                            && LabelSelectors.matches(query.selector(), pod.getMetadata().getLabels()))
                    .map(pod -> new Peer(pod.getSpec().getNodeName(), PodReading.group(pod).orElse(""))).toList();
        } catch (ApiException e) {
            LOG.debug("Ignoring a preference about the pods of namespace {}: {}", query.namespace(), e.getMessage());
            return List.of();
        }
    }
}
