package io.quorate.port.cache;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.Relocation;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.port.Api;
import io.quorate.port.ApiException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Sends the writes for one group to the API server, and keeps the group's {@link ReconcileCache} consistent with them. The
 * response to a write replaces earlier results. A failed write discards all results, because the cluster has probably changed.
 */
public final class CachingApi extends CachingReader implements Api {

    CachingApi(ReadMode mode, ReconcileCache cache, SharedReads shared) {
        super(mode, cache, shared);
    }

    @Override
    public ResourceGroup updateStatus(ResourceGroup group) { return remember(write(() -> live.updateStatus(group))); }

    @Override
    public ConfigMap create(ConfigMap map) { return writeRecord(map, () -> live.create(map)); }

    @Override
    public ConfigMap update(ConfigMap map) { return writeRecord(map, () -> live.update(map)); }

    /** Many groups write to the same node record, so a conflict there is normal and invalidates only that record. */
    private ConfigMap writeRecord(ConfigMap map, Supplier<ConfigMap> request) {
        if (!NodeRecordCache.isNodeRecord(map)) {
            return remember(write(request));
        }
        try {
            var written = shared.nodeRecords.write(map, request);
            cache.results().replace(written);
            return written;
        } catch (ApiException e) {
            if (e.overtaken()) {
                cache.results().invalidate(CacheKey.of(map)::equals);
            } else {
                cache.beginLive();
            }
            throw e;
        }
    }

    @Override
    public Optional<Pod> patchPod(String namespace, String name, String jsonPatch) {
        return rememberPod(write(() -> live.patchPod(namespace, name, jsonPatch)));
    }

    @Override
    public void patchPodStatus(String namespace, String name, String jsonPatch) {
        write(() -> live.patchPodStatus(namespace, name, jsonPatch));
        invalidate(Pod.class);
        cache.invalidateNodes(Optional.empty());
    }

    @Override
    public Optional<Pod> deletePod(String namespace, String name, String uid, String resourceVersion,
            OptionalLong graceSeconds) {
        var deleted = rememberPod(write(() -> live.deletePod(namespace, name, uid, resourceVersion, graceSeconds)));
        // Only a pod that is proven to have stopped is force-deleted. Other deletions are recorded with the node's boot ID.
        if (!graceSeconds.equals(OptionalLong.of(0))) {
            cache.invalidateNodes(deleted.map(p -> p.getSpec().getNodeName()));
        }
        return deleted;
    }

    @Override
    public void updateStatus(Relocation relocation) {
        write(() -> live.updateStatus(relocation));
        invalidate(Relocation.class);
    }

    @Override
    public void delete(Relocation relocation) {
        write(() -> live.delete(relocation));
        invalidate(Relocation.class);
    }

    @Override
    public NodeFence create(NodeFence fence) {
        var created = write(() -> live.create(fence));
        cache.onFenceCreated(created);
        return created;
    }

    /** Discards all results, because the workload's controller reacts immediately. */
    @Override
    public void annotate(String kind, String namespace, String name, String annotation, String value) {
        write(() -> live.annotate(kind, namespace, name, annotation, value));
        cache.beginLive();
    }

    @Override
    public List<String> volumesInUse(String node) {
        return live.volumesInUse(node);
    }

    @Override
    public void replaceVolumesInUse(String node, List<String> expected, List<String> next) {
        live.replaceVolumesInUse(node, expected, next);
    }

    @Override
    public void deleteVolumeAttachment(String name) { live.deleteVolumeAttachment(name); }

    @Override
    public void create(Event event) { live.create(event); }

    @Override
    public void updateDryRun(Pod pod) { live.updateDryRun(pod); }

    @Override
    public <T extends HasMetadata> Optional<T> untrimmed(Class<T> kind, String namespace, String name) {
        return live.untrimmed(kind, namespace, name);
    }

    @Override
    public Pod createDryRun(Pod pod) { return live.createDryRun(pod); }

    private <T> T write(Supplier<T> request) {
        try {
            return request.get();
        } catch (ApiException e) {
            cache.beginLive();
            throw e;
        }
    }

    private void write(Runnable request) {
        write(() -> {
            request.run();
            return null;
        });
    }

    private <T extends HasMetadata> T remember(T written) {
        cache.results().replace(written);
        cache.ownWrites().add(written);
        return written;
    }

    private Optional<Pod> rememberPod(Optional<Pod> response) {
        response.ifPresentOrElse(this::remember, () -> invalidate(Pod.class));
        return response;
    }

    private void invalidate(Class<?> kind) { cache.results().invalidate(key -> key.is(kind)); }
}
