package io.quorate.e2e.bench;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.quorate.e2e.narrate.Check;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** Notes when each object first meets a condition. It watches, because polling would take CPU time from what is measured. */
final class Arrivals<T extends HasMetadata> implements AutoCloseable {

    private final Map<String, Instant> times = new ConcurrentHashMap<>();
    private final SharedIndexInformer<T> informer;

    Arrivals(Informable<T> objects, Predicate<T> condition) {
        informer = objects.inform(new ResourceEventHandler<T>() {
            @Override
            public void onAdd(T object) {
                if (condition.test(object)) {
                    times.putIfAbsent(object.getMetadata().getUid(), Instant.now());
                }
            }

            @Override
            public void onUpdate(T before, T after) { onAdd(after); }

            @Override
            public void onDelete(T object, boolean finalStateUnknown) {
                // An object that has met the condition still counts.
            }
        });
    }

    /** Waits for this many objects, and returns when the last of them arrived. */
    Instant await(Check check, String statement, int count) {
        check.becomes(statement, () -> times.size() >= count ? "" : times.size() + " so far; ");
        return Collections.max(times.values());
    }

    static double seconds(Instant from, Instant to) { return Duration.between(from, to).toMillis() / 1000.0; }

    @Override
    public void close() { informer.close(); }
}
