package io.quorate.observe.workload;

import io.quorate.core.state.ObservedPod;
import io.quorate.observe.heartbeat.Heartbeats;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Measures on the operator's monotonic clock when the grace period of a deleted pod ends, and how long a pod has not been ready
 * since its gate was removed. Other clocks may be off by minutes, and a stop that only appears overdue would get a healthy node
 * fenced.
 *
 * <p>
 * Each measurement begins when the operator first sees the state. It begins again after a restart of the operator, an API
 * server outage or missed heartbeats of the node, because the kubelet could not report a change during that time. For a pod
 * without a node, the scheduler must have had time to reconnect too.
 */
public final class PodTimes {

    /**
     * One measurement. Both times are on the monotonic clock.
     *
     * @param at when the grace period ends, or when the pod was first seen not ready
     * @param firstSeen when the measurement began
     */
    private record Sample(long at, long firstSeen) {}

    private final Heartbeats heartbeats;
    /** Both maps are keyed by group, and then by pod UID. */
    private final Map<String, Map<String, Sample>> deletionDeadlines = new ConcurrentHashMap<>();
    private final Map<String, Map<String, Sample>> notReadySince = new ConcurrentHashMap<>();

    public PodTimes(Heartbeats heartbeats) {
        this.heartbeats = heartbeats;
    }

    /**
     * Returns the pods with their measured times. A deleted pod gets the earliest deadline that was seen since the measurement
     * began.
     *
     * @param now when the pods were read, on the wall clock that their deletion timestamps use
     * @param nowNanos the same moment, from {@link Heartbeats#now}
     * @param observedSince the monotonic time at or after which the pods were in this state
     */
    public List<ObservedPod> withTimes(String group, List<ObservedPod> pods, Instant now, long nowNanos,
            long observedSince) {
        var nextDeadlines = new HashMap<String, Sample>();
        var nextNotReady = new HashMap<String, Sample>();
        var result = pods.stream().map(p -> {
            var pod = p;
            if (!p.ready() && !p.gate()) {
                var first = validSample(notReadySince, group, p).orElse(new Sample(nowNanos, nowNanos));
                nextNotReady.put(p.uid(), first);
                var from = p.node().isPresent() ? first.at() : Math.max(first.at(), heartbeats.recoveredAt());
                pod = pod.notReadyFor(Duration.ofNanos(Math.max(0, observedSince - from)));
            }
            if (p.deletedAt().isPresent()) {
                var current = new Sample(nowNanos + Duration.between(now, p.deletedAt().get()).toNanos(), nowNanos);
                var deadline = validSample(deletionDeadlines, group, p)
                        .map(f -> new Sample(Math.min(f.at(), current.at()), f.firstSeen())).orElse(current);
                nextDeadlines.put(p.uid(), deadline);
                pod = pod.deletedAt(now.plusNanos(deadline.at() - nowNanos));
            }
            return pod;
        }).toList();
        store(deletionDeadlines, group, nextDeadlines);
        store(notReadySince, group, nextNotReady);
        return result;
    }

    private Optional<Sample> validSample(Map<String, Map<String, Sample>> times, String group, ObservedPod pod) {
        return Optional.ofNullable(times.getOrDefault(group, Map.of()).get(pod.uid()))
                .filter(t -> t.firstSeen() >= heartbeats.aliveSince(pod.node().orElse("")));
    }

    private static void store(Map<String, Map<String, Sample>> times, String group, Map<String, Sample> next) {
        if (next.isEmpty()) {
            times.remove(group);
        } else {
            times.put(group, next);
        }
    }
}
