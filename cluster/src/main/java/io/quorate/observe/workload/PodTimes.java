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
 * When the grace periods of deleted pods end, and for how long pods behind the gate have not been ready, on the operator's
 * monotonic clock: other clocks may be minutes off, and a stop that only seems overdue would cost a healthy node. Counted
 * from when the operator first saw it, and anew after a start, and after a time in which the API server did not answer or
 * the node was silent: no kubelet could tell of a stop, or of a pod that is ready again. For a pod without a node the
 * scheduler has to be back as well.
 */
public final class PodTimes {

    /**
     * @param at when the grace period ends, or the pod was seen not ready
     * @param seen since when it is known
     */
    private record Time(long at, long seen) {}

    private final Heartbeats heartbeats;
    /** By group, then by the pod's uid. */
    private final Map<String, Map<String, Time>> ends = new ConcurrentHashMap<>();
    private final Map<String, Map<String, Time>> unready = new ConcurrentHashMap<>();

    public PodTimes(Heartbeats heartbeats) {
        this.heartbeats = heartbeats;
    }

    /**
     * The pods, each deleted one with the earliest end that was read of it since the operator can see.
     *
     * @param now when they were read, by the clock that their ends are written in
     * @param asked the same by {@link Heartbeats#asking}
     * @param since they were so then, or later
     */
    public List<ObservedPod> withTimes(String group, List<ObservedPod> pods, Instant now, long asked, long since) {
        var nextEnds = new HashMap<String, Time>();
        var nextUnready = new HashMap<String, Time>();
        var timed = pods.stream().map(p -> {
            var pod = p;
            if (!p.ready() && !p.gate()) {
                var first = known(unready, group, p).orElse(new Time(asked, asked));
                nextUnready.put(p.uid(), first);
                var from = p.node().isPresent() ? first.at() : Math.max(first.at(), heartbeats.allBackSince());
                pod = pod.notReadyFor(Duration.ofNanos(Math.max(0, since - from)));
            }
            if (p.deletedAt().isPresent()) {
                var read = new Time(asked + Duration.between(now, p.deletedAt().get()).toNanos(), asked);
                var end = known(ends, group, p).map(f -> new Time(Math.min(f.at(), read.at()), f.seen())).orElse(read);
                nextEnds.put(p.uid(), end);
                pod = pod.deletedAt(now.plusNanos(end.at() - asked));
            }
            return pod;
        }).toList();
        keep(ends, group, nextEnds);
        keep(unready, group, nextUnready);
        return timed;
    }

    private Optional<Time> known(Map<String, Map<String, Time>> times, String group, ObservedPod pod) {
        return Optional.ofNullable(times.getOrDefault(group, Map.of()).get(pod.uid()))
                .filter(t -> t.seen() >= heartbeats.heardSince(pod.node().orElse("")));
    }

    private static void keep(Map<String, Map<String, Time>> times, String group, Map<String, Time> next) {
        if (next.isEmpty()) {
            times.remove(group);
        } else {
            times.put(group, next);
        }
    }
}
