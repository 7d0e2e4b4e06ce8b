package io.quorate.port.cache;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.quorate.api.v1alpha1.NodeFence;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Gives cached reads read-your-writes consistency: holds each object that the operator wrote for a group until the informer has
 * delivered that version. Not thread-safe.
 */
final class OwnWrites {

    private final Map<String, HasMetadata> byUid = new HashMap<>();
    private List<NodeFence> createdFences = List.of();

    void add(HasMetadata written) { byUid.put(written.getMetadata().getUid(), written); }

    void addCreated(NodeFence fence) {
        createdFences = Stream.concat(createdFences.stream(), Stream.of(fence)).toList();
    }

    void clear() {
        byUid.clear();
        createdFences = List.of();
    }

    /** Returns the NodeFences of the informer cache, and those that were created and have not arrived there yet. */
    List<NodeFence> withCreatedFences(List<NodeFence> cached) {
        createdFences = createdFences.stream()
                .filter(created -> cached.stream()
                        .noneMatch(f -> f.getMetadata().getName().equals(created.getMetadata().getName())))
                .toList();
        return createdFences.isEmpty() ? cached : Stream.concat(cached.stream(), createdFences.stream()).toList();
    }

    /** Returns the objects of an informer cache, updated with the writes and deletions that the informer has not seen yet. */
    <T extends HasMetadata> List<T> overlay(Class<T> kind, List<T> cached) {
        return cached.stream().map(o -> newest(kind, o)).filter(ObjectVersions::exists).toList();
    }

    private <T extends HasMetadata> T newest(Class<T> kind, T cached) {
        var written = byUid.get(cached.getMetadata().getUid());
        if (written != null && ObjectVersions.isNewer(written, cached)) {
            return kind.cast(written);
        }
        byUid.remove(cached.getMetadata().getUid());
        return cached;
    }
}
