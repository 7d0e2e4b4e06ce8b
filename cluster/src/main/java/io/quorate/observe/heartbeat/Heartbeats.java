package io.quorate.observe.heartbeat;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.quorate.core.state.Heartbeat;
import io.quorate.core.state.LivenessTiming;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Records facts about the nodes' Leases, which {@link LivenessTiming} judges. A renewal has the same time whether the watch delivers it or a
 * read finds it. Silence counts only up to the last live read, and only while the operator reaches the API server. Times are nanoseconds on
 * the monotonic clock. Thread-safe.
 */
public final class Heartbeats {
    /** In a smaller cluster, the loss of most nodes is plausible. */
    private static final int MIN_NODES_FOR_MASS_SILENCE = 5;
    private static final Duration MIN_LIST_INTERVAL = LivenessTiming.DEFAULT_INTERVAL.dividedBy(2);
    private static final Duration MAX_LIST_INTERVAL = Duration.ofMinutes(1);

    /**
     * @param renewedAt the latest time at which the renewal can have been written
     * @param dated whether it cannot be much older than that
     * @param confirmedAt until when there was no further renewal
     * @param receivedAt when this content last arrived
     * @param aliveSince the first of the renewals that followed each other in time
     */
    private record Facts(LeaseContent lease, long renewedAt, boolean dated, long confirmedAt, long receivedAt,
            long aliveSince,
            RenewIntervalEstimator estimator, Duration interval) {}

    private final LongSupplier nanoTime;
    private final LivenessTiming timing;
    private final ApiServerContact contact;
    private final Map<String, Facts> nodes = new HashMap<>();
    private final Map<String, Long> notReadySince = new HashMap<>();
    private final Map<String, String> renewalAtTaint = new HashMap<>();
    private Set<String> reportedSilent = new HashSet<>();
    private final Set<String> unreported = new TreeSet<>();
    /** When most nodes last seemed late, and when a list of all Leases last confirmed that. */
    private long massSilenceAt;
    private long confirmedMassSilenceAt;
    private long listedAt;
    /** Grows while the lists keep confirming the silence. */
    private long listInterval = MIN_LIST_INTERVAL.toNanos();

    /** See {@link LivenessTiming} for the durations. */
    public Heartbeats(LongSupplier nanoTime, Duration downAfter, Duration recoveryDelay) {
        this.nanoTime = nanoTime;
        timing = new LivenessTiming(downAfter, recoveryDelay);
        listedAt = now();
        massSilenceAt = listedAt;
        confirmedMassSilenceAt = listedAt;
        contact = new ApiServerContact(listedAt);
    }

    /** Returns the time on the monotonic clock. For a {@code sentAt}, take it before the request is sent. */
    public long now() {
        return nanoTime.getAsLong();
    }

    /** Records the API server's current revision. */
    public synchronized void onProbe(long sentAt, long revision) {
        contact.onProbe(sentAt, now(), revision);
    }

    /** Records a Lease from the watch, and returns whether the node's groups must be planned again. */
    public synchronized boolean onWatchEvent(Lease event) {
        contact.onResponse(now());
        var node = event.getMetadata().getName();
        var lease = LeaseContent.of(event);
        var before = nodes.get(node);
        if (before == null
                || !before.lease().renewal().equals(lease.renewal()) && lease.version() >= before.lease().version()) {
            // The watch may lag, so an event confirms no silence.
            recordRenewal(node, lease, estimator(before).withWatchEvent(lease.renewTime()), OptionalLong.empty());
        }
        return unreported.remove(node);
    }

    public synchronized void onDeleted(String node) { nodes.remove(node); }

    public synchronized void onRead(Lease lease, long sentAt) {
        recordRead(lease.getMetadata().getName(), LeaseContent.of(lease), sentAt);
    }

    public synchronized void onNotFound(String node, long sentAt) { recordRead(node, LeaseContent.MISSING, sentAt); }

    private void recordRead(String node, LeaseContent lease, long sentAt) {
        contact.onResponse(now());
        var before = nodes.get(node);
        var estimator = lease.exists()
                ? estimator(before).withLiveRead(lease.renewTime())
                : RenewIntervalEstimator.UNKNOWN;
        var overtaken = before != null && sentAt <= before.receivedAt() && lease.version() < before.lease().version();
        if (before != null && before.lease().renewal().equals(lease.renewal())) {
            nodes.put(node,
                    new Facts(lease, before.renewedAt(), before.dated(), Math.max(before.confirmedAt(), sentAt), now(),
                            before.aliveSince(), estimator, estimator.interval(lease.declaredInterval())));
        } else if (!overtaken) {
            recordRenewal(node, lease, estimator, OptionalLong.of(sentAt));
        }
    }

    private void recordRenewal(String node, LeaseContent lease, RenewIntervalEstimator estimator, OptionalLong readAt) {
        var before = nodes.get(node);
        // A date before the previous renewal comes from the revisions of before a restore.
        var written = contact.writtenAt(lease.version(), now()).stream()
                .filter(time -> before == null || !before.dated() || time >= before.renewedAt()).findAny();
        var renewedAt = written.orElse(now());
        var inTime = before != null && before.lease().exists()
                && renewedAt - before.renewedAt() < timing.overdueAfter(before.interval()).toNanos();
        var after = new Facts(lease, renewedAt, written.isPresent(), readAt.orElse(renewedAt), now(),
                inTime ? before.aliveSince() : renewedAt, estimator, estimator.interval(lease.declaredInterval()));
        nodes.put(node, after);
        // A renewal that is found late may time out before the next poll.
        if (renewedAt < now() && reportedSilent.remove(node)) {
            unreported.add(node);
        }
        var contradictsTaint = before != null && before.lease().renewal().equals(renewalAtTaint.get(node));
        if (contradictsTaint || !isProven(before) && isProven(after)) {
            unreported.add(node);
        }
    }

    private RenewIntervalEstimator estimator(Facts facts) {
        if (facts == null) {
            return RenewIntervalEstimator.UNKNOWN;
        }
        return facts.renewedAt() < contact.connectedSince()
                ? facts.estimator().afterConnectionLoss()
                : facts.estimator();
    }

    /** Returns whether to list all Leases now, for {@link #onList}. Only that tells a stalled watch from a mass silence. */
    public synchronized boolean beginList() {
        var mostAreLate = areMostLate();
        if (!mostAreLate) {
            listInterval = MIN_LIST_INTERVAL.toNanos();
        }
        if (!mostAreLate || now() - listedAt < listInterval) {
            return false;
        }
        listedAt = now();
        return true;
    }

    public synchronized void onList(List<Lease> leases, long sentAt) {
        leases.forEach(lease -> onRead(lease, sentAt));
        if (areMostLate()) {
            confirmedMassSilenceAt = now();
            listInterval = Math.min(2 * listInterval, MAX_LIST_INTERVAL.toNanos());
        }
        massSilenceAt = confirmedMassSilenceAt;
    }

    private boolean areMostLate() {
        var existing = nodes.values().stream().filter(facts -> facts.lease().exists()).toList();
        var late = existing.stream()
                .filter(facts -> silence(facts, now()).compareTo(timing.lateAfter(facts.interval())) >= 0).count();
        return existing.size() >= MIN_NODES_FOR_MASS_SILENCE && 2 * late > existing.size();
    }

    private void checkForMassSilence() {
        if (areMostLate()) {
            massSilenceAt = now();
        }
    }

    /** Returns the node's heartbeat as of the last live read. */
    public synchronized Heartbeat of(String node) {
        var facts = nodes.get(node);
        if (facts == null) {
            return Heartbeat.UNKNOWN;
        }
        if (isOverdue(facts, facts.confirmedAt())) {
            checkForMassSilence();
        }
        return assess(facts, facts.confirmedAt());
    }

    /** Returns what the heartbeat is if the Lease has stayed unchanged until a time. */
    private Heartbeat assess(Facts facts, long until) {
        return timing
                .assess(new LivenessTiming.Renewal(isProven(facts), facts.renewedAt() < massSilenceAt, facts.interval(),
                        facts.estimator().maxPlausibleInterval(facts.interval())), silence(facts, until));
    }

    private boolean isProven(Facts facts) {
        return facts != null && facts.dated() && facts.renewedAt() >= contact.connectedSince();
    }

    private Duration silence(Facts facts, long until) {
        return between(Math.max(contact.connectedSince(), facts.renewedAt()), until);
    }

    private boolean isOverdue(Facts facts, long at) {
        return silence(facts, at).compareTo(timing.overdueAfter(facts.interval())) >= 0;
    }

    private boolean isSilent(Facts facts, long at) {
        return isOverdue(facts, at) && assess(facts, at).isSilent(timing.downAfter());
    }

    /** Returns whether the Lease must be read: a renewal is due and the last read is too old, or a read may change the node's health. */
    public synchronized boolean isReadDue(String node, long oldestUsableRead) {
        var facts = nodes.get(node);
        return facts == null
                || silence(facts, now()).compareTo(facts.interval()) >= 0 && (isUnreadSince(node, oldestUsableRead)
                        || isOverdue(facts, now()) != isOverdue(facts, facts.confirmedAt())
                        || isSilent(facts, now()) != isSilent(facts, facts.confirmedAt()));
    }

    /** Returns whether the node's Lease has been neither read nor renewed since a time. */
    public synchronized boolean isUnreadSince(String node, long since) {
        return !nodes.containsKey(node) || nodes.get(node).confirmedAt() < since;
    }

    /** Returns the nodes whose groups must be planned again, because a deadline has passed or heartbeats have resumed since the last call. */
    public synchronized List<String> pollChanges() {
        checkForMassSilence();
        var silent = timedOut();
        nodes.keySet().stream().filter(node -> silent.contains(node) != reportedSilent.contains(node))
                .forEach(unreported::add);
        reportedSilent = new HashSet<>(silent);
        var changes = List.copyOf(unreported);
        unreported.clear();
        return changes;
    }

    /** Returns the nodes whose deadline has passed, unless a read finds a renewal. */
    public synchronized Set<String> timedOut() {
        return nodes.keySet().stream().filter(node -> isSilent(nodes.get(node), now())).collect(Collectors.toSet());
    }

    /** Returns the nodes that seem to have missed their heartbeats, whether or not that is confirmed or believed. */
    public synchronized Set<String> overdue() {
        return nodes.keySet().stream().filter(node -> isOverdue(nodes.get(node), now())).collect(Collectors.toSet());
    }

    /** Returns since when the node has renewed in time, and the operator has been connected. */
    public synchronized long aliveSince(String node) {
        return nodes.containsKey(node)
                ? Math.max(contact.connectedSince(), nodes.get(node).aliveSince())
                : contact.connectedSince();
    }

    /** Returns when kubelets and the scheduler have had their time to reconnect after the latest outage. */
    public synchronized long recoveredAt() {
        return contact.connectedSince() + timing.recoveryDelay().toNanos();
    }

    public synchronized Duration connectedFor() { return between(contact.connectedSince(), now()); }

    public synchronized Duration sinceContact() { return between(contact.lastResponse(), now()); }

    /** Records whether a read found the node Ready, and returns for how long it has not been. */
    public synchronized Duration notReadyFor(String node, boolean ready, long sentAt) {
        if (ready) {
            notReadySince.remove(node);
            return Duration.ZERO;
        }
        return notReadyBetween(node, recoveredAt(), sentAt);
    }

    /**
     * Like {@link #notReadyFor}, for a node whose Ready condition is Unknown. After an outage of the API server, the control plane sets
     * that for healthy nodes. A kubelet corrects it only once its watch has reconnected, which takes longer than renewing its Lease.
     */
    public synchronized Duration unknownFor(String node, long sentAt) {
        return notReadyBetween(node, recoveredAt() + 2 * timing.recoveryDelay().toNanos(), sentAt);
    }

    private Duration notReadyBetween(String node, long from, long to) {
        return between(Math.max(from, notReadySince.computeIfAbsent(node, _ -> now())), to);
    }

    /** Identifies the node's last renewal; empty text if it has no Lease. */
    public synchronized String renewal(String node) {
        return nodes.containsKey(node) ? nodes.get(node).lease().renewal() : "";
    }

    /** Returns whether the node has renewed its Lease since its out-of-service taint was first seen. */
    public synchronized boolean renewedUnderTaint(String node, boolean tainted) {
        if (!tainted) {
            renewalAtTaint.remove(node);
            return false;
        }
        return renewedSince(node, renewalAtTaint.computeIfAbsent(node, this::renewal));
    }

    /** Returns whether the node's last renewal differs from this one. The deletion of a Lease is no renewal. */
    public synchronized boolean renewedSince(String node, String renewal) {
        var last = renewal(node);
        return !last.isEmpty() && !last.equals(renewal);
    }

    private static Duration between(long from, long to) { return Duration.ofNanos(Math.max(0, to - from)); }
}
