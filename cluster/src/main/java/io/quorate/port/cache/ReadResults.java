package io.quorate.port.cache;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The results of earlier reads for one group, by request. An empty list means that nothing was found. Not thread-safe. */
final class ReadResults {

    private final Map<CacheKey, List<? extends HasMetadata>> results = new HashMap<>();
    private Set<String> groupPodUids = Set.of();
    private Set<String> runningPodUids = Set.of();

    Optional<List<? extends HasMetadata>> get(CacheKey key) { return Optional.ofNullable(results.get(key)); }

    void put(CacheKey key, List<? extends HasMetadata> result) { results.put(key, result); }

    void clear() { results.clear(); }

    void invalidate(Predicate<CacheKey> keys) { results.keySet().removeIf(keys); }

    /**
     * Drops the results for watched kinds that may have changed: all pods, objects that were not found, and objects that have
     * changed.
     */
    void invalidateChanged(Predicate<HasMetadata> hasChanged) {
        results.entrySet().removeIf(e -> e.getKey().isWatched() && (e.getKey().is(Pod.class)
                || e.getValue().isEmpty()
                || e.getValue().stream().anyMatch(hasChanged)));
    }

    /** Drops workloads and unwatched objects if the group has other pods than before, because these may have changed too. */
    void onGroupPodsListed(List<Pod> pods) {
        var uids = uids(pods);
        if (!uids.equals(groupPodUids)) {
            invalidate(key -> !key.isWatched());
            groupPodUids = uids;
        }
        // A pod's claims are bound and its volumes attached only after it has been admitted, but before it runs.
        var running = uids(pods.stream()
                .filter(p -> p.getStatus() != null && "Running".equals(p.getStatus().getPhase())).toList());
        if (!runningPodUids.containsAll(running)) {
            invalidate(key -> key.is(PersistentVolumeClaim.class) || key.is(VolumeAttachment.class));
        }
        runningPodUids = running;
    }

    static Set<String> uids(List<Pod> pods) {
        return pods.stream().map(p -> p.getMetadata().getUid()).collect(Collectors.toUnmodifiableSet());
    }

    /** Finds a pod in the result of any earlier get or list request. */
    Optional<Pod> findPod(String namespace, String name) {
        return results.entrySet().stream().filter(e -> e.getKey().is(Pod.class)).flatMap(e -> e.getValue().stream())
                .map(Pod.class::cast)
                .filter(p -> name.equals(p.getMetadata().getName()) && namespace.equals(p.getMetadata().getNamespace()))
                .findFirst();
    }

    /** Replaces the object in every result with the version that the operator has just written. */
    void replace(HasMetadata written) {
        var uid = written.getMetadata().getUid();
        results.replaceAll((key, result) -> !key.is(written.getClass())
                ? result
                : result.stream().map(o -> Objects.equals(o.getMetadata().getUid(), uid) ? written : o)
                        .filter(ObjectVersions::exists).toList());
        results.put(CacheKey.of(written), Stream.of(written).filter(ObjectVersions::exists).toList());
    }
}
