package io.quorate.observe.capacity;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.quorate.observe.workload.PodReading;
import io.quorate.observe.workload.PodRequests;
import io.quorate.port.Api;
import io.quorate.port.ApiException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out by dry runs what admission would do to a workload's next pod. A workload is checked when its spec changes, and when its
 * running pod differs from its template. Otherwise the workloads of a namespace take turns, so the number of requests does not grow
 * with the number of idle groups.
 */
public final class AdmissionDryRuns {

    /** On average, one workload of each namespace is checked in this time. */
    private static final Duration TURN = Duration.ofMinutes(15);

    /** A check that found a problem is repeated sooner. */
    private static final Duration RETRY = Duration.ofMinutes(1);

    /** A workload that has not been asked about for several resync intervals is gone. */
    private static final Duration RETENTION = Duration.ofMinutes(30);

    /** The API server lists what a mutation would remove from an immutable spec as lines of a diff. */
    private static final Pattern PIN_REMOVED = Pattern.compile("(?m)^-.*metadata\\.name");

    private static final Pattern QUOTA = Pattern.compile("exceeded quota: .*, used: (\\S+), limited: (\\S+)");

    /**
     * @param admitted the next pod after admission, if it is known
     * @param rejection why admission rejected the next pod
     * @param losesPin whether a mutation would remove the node pin when Quorate opens the gate
     */
    record Result(Optional<Pod> admitted, Optional<String> rejection, boolean losesPin) {
        static final Result UNKNOWN = new Result(Optional.empty(), Optional.empty(), false);
    }

    /** Determines when a dry run is made. */
    public enum When {
        /** While a pod is not ready: a webhook that hangs must not delay a start or a stop. */
        NEVER, IF_DUE,
        /** Before a running pod is stopped for a move. */
        NOW
    }

    /** The times are on the monotonic clock. */
    private record Entry(long generation, Result result, long checkedAt, long usedAt) {}

    private final Api api;
    private final LongSupplier nanoTime;

    /** By namespace, and then by the workload's UID. */
    private final Map<String, Map<String, Entry>> entries = new ConcurrentHashMap<>();

    public AdmissionDryRuns(Api api, LongSupplier nanoTime) {
        this.api = api;
        this.nanoTime = nanoTime;
    }

    /**
     * Returns what is known about the workload's current template.
     *
     * @param differs whether the template has other scheduling rules than the running pod
     */
    Result of(HasMetadata workload, Pod running, boolean differs, When when) {
        var meta = workload.getMetadata();
        var peers = entries.computeIfAbsent(meta.getNamespace(), _ -> new ConcurrentHashMap<>());
        var key = String.valueOf(meta.getUid());
        long generation = Objects.requireNonNullElse(meta.getGeneration(), 0L);
        var now = nanoTime.getAsLong();
        var last = peers.get(key);
        var current = last != null && last.generation() == generation;
        if (when == When.NEVER) {
            // A rejection that is not checked again would prevent moves for ever.
            return current
                    ? new Result(last.result().admitted(), Optional.empty(), last.result().losesPin())
                    : Result.UNKNOWN;
        }
        var entry = current
                ? new Entry(generation, last.result(), last.checkedAt(), now)
                : new Entry(generation, Result.UNKNOWN, now, now);
        if (when == When.NOW
                || (current ? isDue(last, peers.size(), now) : last != null || differs || peers.isEmpty())) {
            entry = new Entry(generation, check(workload, running), now, now);
            peers.values().removeIf(peer -> now - peer.usedAt() > RETENTION.toNanos());
        }
        peers.put(key, entry);
        return entry.result();
    }

    private static boolean isDue(Entry entry, int workloads, long now) {
        var problem = entry.result().rejection().isPresent() || entry.result().losesPin();
        return now - entry.checkedAt() >= (problem ? RETRY : TURN.multipliedBy(workloads)).toNanos();
    }

    private Result check(HasMetadata workload, Pod running) {
        var meta = workload.getMetadata();
        var next = api.untrimmed(workload.getClass(), meta.getNamespace(), meta.getName()).flatMap(TemplatePods::next);
        if (next.isEmpty()) {
            return Result.UNKNOWN;
        }
        var losesPin = losesPin(running);
        try {
            var admitted = api.createDryRun(probe(next.get(), running));
            // The running pod is in a cache already.
            return new Result(Optional.of(SchedulingRules.areEqual(admitted, running) ? running : admitted),
                    Optional.empty(), losesPin);
        } catch (ApiException e) {
            // GateCheck reports a webhook that fails.
            return new Result(Optional.empty(),
                    Optional.of(e.getMessage()).filter(m -> e.refused() && !countsRunningPod(m)), losesPin);
        }
    }

    private static Pod probe(Pod next, Pod running) {
        var labels = new HashMap<>(running.getMetadata().getLabels());
        labels.putAll(next.getMetadata().getLabels());
        return new PodBuilder(next).editMetadata().withName("quorate-next-pod").withLabels(labels)
                .withOwnerReferences(PodReading.ownersForDryRun(running)).endMetadata().build();
    }

    private boolean losesPin(Pod running) {
        try {
            api.updateDryRun(running);
            return false;
        } catch (ApiException e) {
            // Any other rejection may concern only this pod, whose finalizer can still be removed through pods/status.
            return e.refused() && PIN_REMOVED.matcher(e.getMessage()).find();
        }
    }

    /** Returns whether a quota rejected the probe only for the running pod, which releases its share before the next one is created. */
    private static boolean countsRunningPod(String message) {
        var quota = QUOTA.matcher(message);
        if (!quota.find()) {
            return false;
        }
        var limits = amounts(quota.group(2));
        return amounts(quota.group(1)).entrySet().stream()
                .noneMatch(used -> used.getValue() > limits.getOrDefault(used.getKey(), Long.MAX_VALUE));
    }

    /** Parses a list such as {@code pods=1,requests.cpu=500m}. */
    private static Map<String, Long> amounts(String list) {
        return PodRequests.thousandths(
                Stream.of(list.split(",")).map(entry -> entry.split("=", 2)).filter(pair -> pair.length == 2)
                        .collect(Collectors.toMap(pair -> pair[0], pair -> new Quantity(pair[1]))));
    }
}
