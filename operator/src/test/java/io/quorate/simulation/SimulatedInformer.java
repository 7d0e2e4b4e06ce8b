package io.quorate.simulation;

import io.quorate.watch.CacheEvent;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/** An informer for one kind of object. Its cache lags behind the API server by the events that are not yet delivered. */
final class SimulatedInformer<T> {

    private record Pending<T>(String name, CacheEvent<T> event) {}

    /** The objects as of the last delivered event, by name. */
    final Map<String, T> cache = new LinkedHashMap<>();
    private final Map<String, T> server;
    private final Consumer<CacheEvent<T>> handler;
    private final Map<String, T> captured = new LinkedHashMap<>();
    private final Deque<Pending<T>> pending = new ArrayDeque<>();

    /** @param server the API server's objects by name, which it replaces and never modifies */
    SimulatedInformer(Map<String, T> server, Consumer<CacheEvent<T>> handler) {
        this.server = server;
        this.handler = handler;
    }

    /** Queues an event for each object that has changed on the API server since the last call. */
    @SuppressWarnings("ReferenceEquality") // A changed object is another instance, and a deep comparison is slow.
    void capture() {
        server.forEach((name, object) -> {
            var before = captured.put(name, object);
            if (before != object) {
                pending.add(new Pending<>(name,
                        before == null ? CacheEvent.added(object) : CacheEvent.updated(before, object)));
            }
        });
        if (captured.size() > server.size()) {
            captured.forEach((name, object) -> {
                if (!server.containsKey(name)) {
                    pending.add(new Pending<>(name, CacheEvent.deleted(object)));
                }
            });
            captured.keySet().retainAll(server.keySet());
        }
    }

    boolean isBehind() { return !pending.isEmpty(); }

    /** Applies each queued event to the cache and then calls the handler, in the order of a real informer. */
    void deliver() {
        while (!pending.isEmpty()) {
            var next = pending.remove();
            next.event().after().ifPresentOrElse(o -> cache.put(next.name(), o), () -> cache.remove(next.name()));
            handler.accept(next.event());
        }
    }
}
