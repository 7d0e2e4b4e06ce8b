package io.quorate.observe.capacity;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Shares what is derived from a list of pods between groups for a few seconds, because all groups of a failed node evaluate the same nodes. */
final class RecentReads<K, V> {

    private static final Duration MAX_AGE = Duration.ofSeconds(5);
    /** Entries are kept longer than {@link #MAX_AGE}, because the cached passes of idle groups still use them. */
    private static final Duration RETENTION = Duration.ofMinutes(10);

    private record Entry<V>(long readAt, V value) {}

    private final LongSupplier nanoTime;
    private final Function<K, V> read;
    private final Map<K, Entry<V>> entries = new ConcurrentHashMap<>();

    RecentReads(LongSupplier nanoTime, Function<K, V> read) {
        this.nanoTime = nanoTime;
        this.read = read;
    }

    /**
     * Returns the value as of at most {@link #MAX_AGE} before the given time.
     *
     * @param liveReadsSince when the group's latest live pass began, or the age limit that a later resync has set
     */
    V get(K key, long liveReadsSince) {
        var now = nanoTime.getAsLong();
        var last = entries.get(key);
        if (last != null && liveReadsSince - last.readAt() < MAX_AGE.toNanos()) {
            return last.value();
        }
        var value = read.apply(key);
        entries.values().removeIf(entry -> now - entry.readAt() > RETENTION.toNanos());
        entries.put(key, new Entry<>(now, value));
        return value;
    }
}
