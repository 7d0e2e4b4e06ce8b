package io.quorate.observe.heartbeat;

import io.quorate.core.state.LivenessTiming;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;

/** When the API server responded, and at which revision it was. Times are nanoseconds on the monotonic clock. Not thread-safe. */
final class ApiServerContact {
    private static final long MAX_GAP = LivenessTiming.MAX_GAP.toNanos();
    /** Longer than a watch can stall. */
    private static final long HISTORY = Duration.ofMinutes(4).toNanos();

    private record Probe(long sentAt, long answeredAt, long revision) {}

    /** Newest first. */
    private final Deque<Probe> probes = new ArrayDeque<>();
    private long lastResponse;
    private long connectedSince;

    ApiServerContact(long now) {
        lastResponse = now;
        connectedSince = now;
    }

    long lastResponse() { return lastResponse; }

    /** Returns the end of the latest outage, or the start of the operator. */
    long connectedSince() {
        return connectedSince;
    }

    void onResponse(long now) {
        if (now - lastResponse > MAX_GAP) {
            connectedSince = now;
            probes.clear();
        }
        lastResponse = now;
    }

    void onProbe(long sentAt, long now, long revision) {
        onResponse(now);
        // Only a restore of etcd lowers the revision, and it is then issued a second time.
        if (probes.stream().filter(probe -> probe.answeredAt() <= sentAt).limit(1)
                .anyMatch(earlier -> earlier.revision() > revision)) {
            probes.clear();
        }
        probes.addFirst(new Probe(sentAt, now, revision));
        while (now - probes.getLast().answeredAt() > HISTORY) {
            probes.removeLast();
        }
    }

    /**
     * Dates a write by the probes before and after it, however late it is seen. Returns the latest possible time, or empty if the write may
     * be more than {@link LivenessTiming#MAX_GAP} older than that.
     */
    OptionalLong writtenAt(long resourceVersion, long now) {
        var latest = now;
        for (var probe : probes) {
            if (probe.revision() >= resourceVersion) {
                latest = probe.answeredAt();
            } else if (latest - probe.sentAt() <= MAX_GAP) {
                return OptionalLong.of(latest);
            }
        }
        return OptionalLong.empty();
    }
}
