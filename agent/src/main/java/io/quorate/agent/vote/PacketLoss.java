package io.quorate.agent.vote;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Detects sustained packet loss between this node and its voters. It counts gaps in their responses, so that a peer that is down or
 * restarts counts only once. Thread-safe.
 */
final class PacketLoss {
    /** A response this late belongs to a later round. */
    private static final Duration GAP = Duration.ofMillis(900);
    private static final Duration WINDOW = Duration.ofMinutes(1);
    /** A loss of about 5 % in each direction causes this many gaps in the window. */
    private static final int SUSTAINED = 5;

    private final Map<String, Duration> unansweredSince = new HashMap<>();
    private final Map<String, List<Duration>> gaps = new HashMap<>();
    private final Set<String> lossy = new TreeSet<>();

    synchronized void onRequest(String peer, Duration now) { unansweredSince.putIfAbsent(peer, now); }

    synchronized void onResponse(String peer, Duration now) {
        var since = unansweredSince.remove(peer);
        if (since != null && now.minus(since).compareTo(GAP) >= 0) {
            expire(now);
            var recent = gaps.computeIfAbsent(peer, _ -> new ArrayList<>());
            recent.add(now);
            if (recent.size() >= SUSTAINED) {
                lossy.add(peer);
            }
        }
    }

    /** A peer stays in the result until a whole window has passed without a gap. */
    synchronized Set<String> lossyPeers(Duration now) {
        expire(now);
        return Set.copyOf(lossy);
    }

    private void expire(Duration now) {
        gaps.values().forEach(times -> times.removeIf(time -> now.minus(time).compareTo(WINDOW) >= 0));
        gaps.values().removeIf(List::isEmpty);
        lossy.retainAll(gaps.keySet());
    }
}
