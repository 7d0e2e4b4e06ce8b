package io.quorate.observe.node;

import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.core.fence.FenceState.Attempt;
import io.quorate.core.fence.FenceState.Result;
import io.quorate.observe.heartbeat.Heartbeats;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * How long ago attempts to fence began and ended, on the operator's monotonic clock, counted from when it first saw that.
 * The times that are written in a fence are for people: the clock of the operator that wrote them may be an hour off.
 */
final class Attempts {

    /** How it stands with an attempt. */
    private record Sight(String fence, String method, int number, Instant began, Result result) {}

    private final Heartbeats heartbeats;
    private final Map<Sight, Long> first = new ConcurrentHashMap<>();
    /** When attempts were last seen refused: until then they had not begun. */
    private final Map<Sight, Long> refused = new ConcurrentHashMap<>();

    Attempts(Heartbeats heartbeats) {
        this.heartbeats = heartbeats;
    }

    /** These are all fences that there are. */
    void see(List<NodeFence> all) {
        var now = heartbeats.now();
        var there = all.stream().map(f -> f.getMetadata().getUid()).collect(Collectors.toSet());
        first.keySet().removeIf(s -> !there.contains(s.fence()));
        refused.keySet().removeIf(s -> !there.contains(s.fence()));
        all.forEach(f -> {
            first.putIfAbsent(told(f), now);
            Fences.attempts(f).forEach(a -> first.putIfAbsent(sight(f, a, a.result()), now));
            Fences.attempts(f).stream().filter(Attempt::refused)
                    .forEach(a -> refused.put(sight(f, a, Result.Running), now));
        });
    }

    /** What was tried, and how long it has stood so. */
    List<Attempt> of(NodeFence fence) {
        return Fences.attempts(fence).stream()
                .map(a -> a.lasting((a.result() == Result.Running
                        ? begun(fence, a)
                        : since(sight(fence, a, a.result()))).orElse(Duration.ZERO)))
                .toList();
    }

    /**
     * How long ago the first attempt of the last minutes began; empty if none was seen to run. One that is refused has its
     * turn from when it was written.
     */
    Optional<Duration> begun(NodeFence fence, Duration within) {
        return Fences.attempts(fence).stream().flatMap(a -> begun(fence, a).stream())
                .filter(t -> t.compareTo(within) < 0).max(Comparator.naturalOrder());
    }

    private Optional<Duration> begun(NodeFence fence, Attempt attempt) {
        var sight = sight(fence, attempt, Result.Running);
        var never = attempt.refused() || attempt.result() == Result.Refused;
        return Optional.ofNullable(refused.get(sight)).filter(t -> !never).map(this::ago).or(() -> since(sight));
    }

    private Optional<Duration> since(Sight sight) {
        return Optional.ofNullable(first.get(sight)).map(this::ago);
    }

    private Duration ago(long time) { return Duration.ofNanos(heartbeats.now() - time); }

    /** How long the fence has been known. */
    Duration known(NodeFence fence) {
        return since(told(fence)).orElse(Duration.ZERO);
    }

    private static Sight told(NodeFence fence) {
        return new Sight(fence.getMetadata().getUid(), "", 0, Instant.EPOCH, Result.Running);
    }

    private static Sight sight(NodeFence fence, Attempt attempt, Result result) {
        return new Sight(fence.getMetadata().getUid(), attempt.method(), attempt.number(), attempt.began(), result);
    }
}
