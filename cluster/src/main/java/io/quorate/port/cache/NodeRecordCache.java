package io.quorate.port.cache;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.quorate.api.v1alpha1.Names;
import io.quorate.port.ApiException;
import java.net.HttpURLConnection;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The latest known version of each node record. All groups on a node write to the same record, so they share their reads and
 * writes here. Writes to one record are serialized, because the second of two concurrent writes would conflict. Thread-safe.
 */
final class NodeRecordCache {

    /** @param receivedAt when the API server returned this version; empty if it came from the informer */
    private record Version(OptionalLong receivedAt, ConfigMap map) {}

    private final LongSupplier nanoTime;
    private final Map<String, Version> versions = new ConcurrentHashMap<>();
    /** The records whose last write failed, and which have not been read since. */
    private final Set<String> unknown = ConcurrentHashMap.newKeySet();
    private final Map<String, Object> writeLocks = new ConcurrentHashMap<>();

    /** @param nanoTime the operator's monotonic clock */
    NodeRecordCache(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    static boolean isNodeRecord(ConfigMap map) {
        var labels = map.getMetadata().getLabels();
        return labels != null && "node".equals(labels.get(Names.RECORD_LABEL));
    }

    /** Returns the latest version from any source, including the informer. */
    Optional<ConfigMap> latest(String name) {
        return Optional.ofNullable(versions.get(name)).map(Version::map);
    }

    /** Returns whether {@link #latest} is known to be unreliable for this record. */
    boolean needsLiveRead(String name) {
        return unknown.contains(name);
    }

    /** Returns the record if the API server returned it to any group at or after that time. */
    Optional<ConfigMap> liveSince(String name, long since) {
        return Optional.ofNullable(versions.get(name))
                .filter(v -> v.receivedAt().isPresent() && v.receivedAt().getAsLong() - since >= 0).map(Version::map);
    }

    /** Stores the result of a live read, which is empty if the ConfigMap does not exist. */
    void onLiveRead(String name, Optional<ConfigMap> result) {
        result.ifPresentOrElse(this::storeResponse, () -> versions.remove(name));
        unknown.remove(name);
    }

    private void storeResponse(ConfigMap map) {
        if (isNodeRecord(map)) {
            versions.put(map.getMetadata().getName(), new Version(OptionalLong.of(nanoTime.getAsLong()), map));
        }
    }

    /** Stores a version from the informer, unless the informer lags behind the known version. */
    void onUpdated(ConfigMap map) {
        versions.merge(map.getMetadata().getName(), new Version(OptionalLong.empty(), map),
                (known, event) -> ObjectVersions.isNewer(event.map(), known.map()) ? event : known);
    }

    void onDeleted(ConfigMap map) {
        versions.remove(map.getMetadata().getName());
        writeLocks.remove(map.getMetadata().getName());
    }

    /**
     * Sends a write while holding the record's lock.
     *
     * @throws ApiException a conflict, without a request, if another group has read or written a newer version
     */
    ConfigMap write(ConfigMap map, Supplier<ConfigMap> request) {
        var name = map.getMetadata().getName();
        synchronized (writeLocks.computeIfAbsent(name, _ -> new Object())) {
            if (isOutdated(map)) {
                throw new ApiException(HttpURLConnection.HTTP_CONFLICT, false,
                        "Node record " + name + " changed after it was read. The operator reads it again and retries.",
                        null);
            }
            try {
                var written = request.get();
                storeResponse(written);
                return written;
            } catch (ApiException e) {
                unknown.add(name);
                versions.remove(name);
                throw e;
            }
        }
    }

    private boolean isOutdated(ConfigMap map) {
        var known = versions.get(map.getMetadata().getName());
        return known != null && known.receivedAt().isPresent()
                && (map.getMetadata().getResourceVersion() == null || ObjectVersions.isNewer(known.map(), map));
    }
}
