package io.quorate.port.cache;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.port.Api;
import io.quorate.port.InformerCache;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The sources of reads that all groups share: the API server, the informer caches, and recent requests. Thread-safe. */
public final class SharedReads {

    final Api live;
    final Supplier<InformerCache> informers;
    final LongSupplier nanoTime;
    final NodeRecordCache nodeRecords;
    final SingleFlight<Optional<Node>> nodes;
    final SingleFlight<List<NodeFence>> fences;

    /**
     * @param live must send every read to the API server
     * @param nanoTime the operator's monotonic clock
     */
    public SharedReads(Api live, Supplier<InformerCache> informers, LongSupplier nanoTime) {
        this.live = live;
        this.informers = informers;
        this.nanoTime = nanoTime;
        nodeRecords = new NodeRecordCache(nanoTime);
        nodes = new SingleFlight<>(nanoTime);
        fences = new SingleFlight<>(nanoTime);
    }

    /** Returns the API for one plan of a group and its steps. It keeps the mode that the group's cache has now. */
    public CachingApi api(ReconcileCache cache) {
        return new CachingApi(cache.mode(), cache, this);
    }

    /** Returns whether the caches hold a newer version of an object, or none. Other kinds than these always count as changed. */
    public boolean hasChanged(HasMetadata object) {
        var meta = object.getMetadata();
        var cached = switch (object) {
            case ResourceGroup _ -> informers.get().group(meta.getNamespace(), meta.getName());
            case Node _ -> informers.get().node(meta.getName());
            case ConfigMap map when NodeRecordCache.isNodeRecord(map) -> nodeRecords.latest(meta.getName());
            case ConfigMap _ -> informers.get().groupRecord(meta.getNamespace(), meta.getName());
            default -> Optional.<HasMetadata>empty();
        };
        return cached.map(c -> ObjectVersions.isNewer(c, object)).orElse(true);
    }

    /** Handles an add or update event of the node record informer. */
    public void onNodeRecordUpdated(ConfigMap record) {
        nodeRecords.onUpdated(record);
    }

    /** Handles a delete event of the node record informer. */
    public void onNodeRecordDeleted(ConfigMap record) {
        nodeRecords.onDeleted(record);
    }
}
