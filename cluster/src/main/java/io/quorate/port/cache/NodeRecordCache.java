package io.quorate.port.cache;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.quorate.api.v1alpha1.Names;
import io.quorate.port.ApiException;
import java.net.HttpURLConnection;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The records of nodes: all groups of a node write to the same one. What one of them has read or written the others know, and
 * they write in turn, as the API server would refuse the second of two at once.
 */
final class NodeRecordCache {

    /** @param asked when the API server answered with it; empty if a watch has told it */
    private record Known(OptionalLong asked, ConfigMap map) {

        private long version() { return ReconcileCache.version(map); }
    }

    private final LongSupplier nanoTime;
    private final Map<String, Known> known = new ConcurrentHashMap<>();
    private final Map<String, Object> turns = new ConcurrentHashMap<>();

    /** @param nanoTime the operator's monotonic clock */
    NodeRecordCache(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    static boolean has(ConfigMap map) {
        var labels = map.getMetadata().getLabels();
        return labels != null && "node".equals(labels.get(Names.RECORD_LABEL));
    }

    /** As last told, read or written. */
    Optional<ConfigMap> latest(String name) {
        return Optional.ofNullable(known.get(name)).map(Known::map);
    }

    /** As a group has read or written it since then: who goes by an older one would only be refused. */
    Optional<ConfigMap> asked(String name, long since) {
        return Optional.ofNullable(known.get(name))
                .filter(r -> r.asked().isPresent() && r.asked().getAsLong() - since >= 0).map(Known::map);
    }

    /** The API server has answered that it is so, or that there is none. */
    void read(String name, Optional<ConfigMap> answer) {
        answer.ifPresentOrElse(this::answered, () -> known.remove(name));
    }

    private void answered(ConfigMap map) {
        if (has(map)) {
            known.put(map.getMetadata().getName(), new Known(OptionalLong.of(nanoTime.getAsLong()), map));
        }
    }

    /** A watch tells of it, maybe late. */
    void told(ConfigMap map) {
        known.merge(map.getMetadata().getName(), new Known(OptionalLong.empty(), map),
                (known, told) -> told.version() > known.version() ? told : known);
    }

    /** A watch tells that it is gone. */
    void gone(ConfigMap map) {
        known.remove(map.getMetadata().getName());
        turns.remove(map.getMetadata().getName());
    }

    /** Writes it when its turn has come, if no other group has written it since it was read. */
    ConfigMap write(ConfigMap map, Supplier<ConfigMap> write) {
        var name = map.getMetadata().getName();
        synchronized (turns.computeIfAbsent(name, _ -> new Object())) {
            if (outdated(map)) {
                throw new ApiException(HttpURLConnection.HTTP_CONFLICT, false, name + " was written meanwhile", null);
            }
            try {
                var written = write.get();
                answered(written);
                return written;
            } catch (ApiException e) {
                known.remove(name);
                throw e;
            }
        }
    }

    private boolean outdated(ConfigMap map) {
        var last = known.get(map.getMetadata().getName());
        var seen = map.getMetadata().getResourceVersion();
        return last != null && last.asked().isPresent() && (seen == null || last.version() > Long.parseLong(seen));
    }
}
