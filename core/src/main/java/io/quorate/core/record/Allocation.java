package io.quorate.core.record;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Room on a node that a group counts on from an epoch on. It is written, under the node record's resourceVersion,
 * before the claim of that epoch: so groups that share a node decide one after the other.
 *
 * @param group key {@code namespace/name}
 * @param requests what its pods ask of the node, in thousandths of each resource's unit
 * @param apart groups (keys) that it does not want beside it
 */
public record Allocation(String group, String groupUid, long epoch, Map<String, Long> requests, List<String> apart) {
    /** The resource that limits the number of pods on a node. A stored allocation does not list it. */
    public static final String PODS = "pods";
    public static final Map<String, Long> ONE_POD = Map.of(PODS, 1000L);

    /** Returns how much of a resource the group needs. It has at least one pod. */
    public long demand(String resource) {
        return requests.getOrDefault(resource, ONE_POD.getOrDefault(resource, 0L));
    }

    public Allocation {
        requests = Collections.unmodifiableMap(new TreeMap<>(requests));
        apart = List.copyOf(apart);
    }
}
