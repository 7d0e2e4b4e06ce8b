package io.quorate.port.cache;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Lets concurrent callers share one live read. When a node fails, all of its groups and fences read the same objects. A caller may
 * use another caller's response if that request was sent after the caller's own live pass began. Thread-safe.
 */
public final class SingleFlight<T> {

    /** The latest request for one key. Callers wait for the response on this object's monitor. */
    private static final class Request<T> {
        /** When the request was sent; before the first response, when this entry was created. */
        private volatile long sentAt;
        private T response;

        private Request(long now) {
            sentAt = now;
        }
    }

    private final LongSupplier nanoTime;
    private final Map<String, Request<T>> requests = new ConcurrentHashMap<>();

    /** @param nanoTime the operator's monotonic clock */
    public SingleFlight(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Returns the response to a request for the key that was sent after {@code since}. Calls {@code fetch} if there is none. */
    public T get(String key, long since, Supplier<T> fetch) {
        var request = requests.computeIfAbsent(key, _ -> new Request<>(nanoTime.getAsLong()));
        synchronized (request) {
            if (request.response == null || request.sentAt - since <= 0) {
                var now = nanoTime.getAsLong();
                request.response = fetch.get();
                request.sentAt = now;
                // No live pass lasts long enough to use older responses.
                requests.values().removeIf(r -> now - r.sentAt > ReconcileCache.LIVE_PASS_TIMEOUT.toNanos());
            }
            return request.response;
        }
    }
}
