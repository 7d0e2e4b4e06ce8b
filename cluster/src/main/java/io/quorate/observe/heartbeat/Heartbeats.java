package io.quorate.observe.heartbeat;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.quorate.core.state.Heartbeat;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * When each node was last heard of, on this process's monotonic clock.
 *
 * <p>A renewal counts from when it was seen, if it is known to be new: made after the API server was at a revision that
 * it told lately. The time written in the Lease is only compared with itself. A node has been silent up to when its
 * Lease was last asked for, no longer: an answer may be long on its way. After a time in which the API server could not
 * be reached everything is unproven again: silence that cannot be told from our own is not silence. Who was cut off from
 * it as we were comes back in its own time (a kubelet tries again after up to 7 s, and 45 s after connections that were
 * cut without a word): the silence of a node not heard of since is counted only from a while later.
 *
 * <p>All limits are set for kubelets that renew as they do by default. One that renews less often is given as many renewals
 * as they are: its silence is counted from later on, too. How often it renews its Lease says, or its {@link RenewIntervalEstimator}.
 */
public final class Heartbeats {

    /** The API server is asked every two seconds; three misses are a gap. */
    public static final Duration GAP = Duration.ofSeconds(6);
    /** So much older than it seems a renewal may be: a watch that is further behind tells nothing new. */
    public static final Duration LATE = GAP;

    /** A kubelet renews four times in the duration of its Lease. */
    private static final int RENEWALS = 4;
    /** By default that is each 10 s. */
    private static final Duration USUAL = Duration.ofSeconds(10);

    /** Of fewer nodes most may be lost at once without anything being strange. */
    private static final int MANY = 5;

    private final LongSupplier nanoTime;
    private final Duration downAfter;
    private final Duration delay;
    private final Map<String, Beat> beats = new ConcurrentHashMap<>();
    private final Map<String, Long> notReadySince = new ConcurrentHashMap<>();
    private final Map<String, String> taintedAt = new ConcurrentHashMap<>();
    /** The latest first. */
    private final Deque<Mark> marks = new ArrayDeque<>();
    private long contact;
    private long sightedSince;
    /** When most nodes were silent last. */
    private long together;

    /**
     * @param askedAt the API server was at the revision then, or later
     * @param revision of all its objects: what has a higher version was written after that
     */
    private record Mark(long askedAt, long revision) {}

    /**
     * @param renewed time of the renewal as it was written; empty where the Lease is missing
     * @param version of the Lease
     * @param readAt this is what the Lease said then, or later
     * @param takenAt when it was read or told last
     * @param seenAt when it was seen first
     * @param proven whether it was known to be new then
     * @param interval between two renewals. Not what was seen on this clock: renewals that nobody told of make a dead node's
     *            interval long, and one between two looks makes a living node's short
     * @param pace by which that may be longer than the Lease says
     * @param since when the first was seen of those that followed each other without a silence
     */
    private record Beat(String renewed, long version, long readAt, long takenAt, long seenAt, boolean proven,
            long interval, RenewIntervalEstimator pace, long since) {

        boolean missing() { return renewed.isEmpty(); }
    }

    /**
     * @param downAfter silence after which a node counts as down
     * @param delay how much longer the silence has to last of most nodes at once, and of those not heard of since the
     *            API server could be reached; none if zero
     */
    public Heartbeats(LongSupplier nanoTime, Duration downAfter, Duration delay) {
        this.nanoTime = nanoTime;
        this.downAfter = downAfter;
        this.delay = delay;
        this.contact = nanoTime.getAsLong();
        this.sightedSince = contact;
        this.together = contact;
    }

    /** The API server has just answered. */
    public synchronized void contact() {
        var now = nanoTime.getAsLong();
        if (now - contact > GAP.toNanos()) {
            sightedSince = now;
        }
        contact = now;
    }

    /**
     * The API server has told its revision.
     *
     * @param askedAt from {@link #asking}
     */
    public synchronized void contact(long askedAt, long revision) {
        contact();
        marks.addFirst(new Mark(askedAt, revision));
        marks.removeIf(m -> contact - m.askedAt() > LATE.toNanos());
    }

    /** Since when the node has been heard of without a silence, and without a gap of ours; on the same clock. */
    public synchronized long heardSince(String node) {
        var beat = beats.get(node);
        return beat == null ? sightedSince : Math.max(sightedSince, beat.since());
    }

    /**
     * From when on others have had time to find the API server again, as we have: until then a node's condition may be one that
     * the control plane has set for it, and a scheduler may not know of the node.
     */
    public synchronized long allBackSince() { return sightedSince + delay.toNanos(); }

    /** For how long nodes can be heard of: it answers without a gap. */
    public synchronized Duration sighted() {
        return Duration.ofNanos(nanoTime.getAsLong() - sightedSince);
    }

    /** How long ago the API server answered last. */
    public synchronized Duration sinceContact() {
        return Duration.ofNanos(nanoTime.getAsLong() - contact);
    }

    /** Now on the operator's clock, for {@link #read} and {@link #missing}: to be taken before the question is sent. */
    public long asking() {
        return nanoTime.getAsLong();
    }

    /**
     * Whether the node's Lease has to be asked for: it should have been renewed by now, and was asked for last before that
     * time, or before its silence became long enough to count. Of all others the watch has told lately.
     */
    public synchronized boolean due(String node, long since) {
        var beat = beats.get(node);
        if (beat == null) {
            return true;
        }
        var quiet = quiet(node).toNanos();
        var counts = down(beat).toNanos();
        return quiet >= beat.interval()
                && (beat.readAt() - since < 0 || quiet >= counts && beat.readAt() - beat.seenAt() < counts);
    }

    /** Returns whether the node's Lease has been neither read nor renewed since a time. */
    public synchronized boolean isUnreadSince(String node, long since) {
        var beat = beats.get(node);
        return beat == null || beat.readAt() - since < 0;
    }

    /** The Lease, read from the API server; what is asked for is never older than the question. */
    public synchronized void read(Lease lease, long askedAt) {
        var node = lease.getMetadata().getName();
        take(lease, pace(beats.get(node)).withLiveRead(written(lease)), askedAt);
    }

    /** The Lease was asked for, and there is none. */
    public synchronized void missing(String node, long askedAt) {
        take(node, "", 0, USUAL.toNanos(), RenewIntervalEstimator.UNKNOWN, askedAt);
    }

    /**
     * Records a Lease from the watch. Returns whether the renewal changes a plan: it is the first since the operator has
     * reached the API server, or the first under an out-of-service taint.
     */
    public synchronized boolean told(Lease lease) {
        var node = lease.getMetadata().getName();
        var before = beats.get(node);
        if (before != null && (before.renewed().equals(renewed(lease)) || version(lease) < before.version())) {
            contact();
            return false;
        }
        var proven = proven(before);
        take(lease, pace(before).withWatchEvent(written(lease)), nanoTime.getAsLong());
        var contradictsTaint = before != null && before.renewed().equals(taintedAt.get(node));
        return contradictsTaint || !proven && proven(beats.get(node));
    }

    /** The watch told that the Lease is gone. */
    public synchronized void gone(String node) { beats.remove(node); }

    private void take(Lease lease, RenewIntervalEstimator pace, long askedAt) {
        take(lease.getMetadata().getName(), renewed(lease), version(lease), pace.interval(promised(lease)).toNanos(),
                pace, askedAt);
    }

    private void take(String node, String renewed, long version, long interval, RenewIntervalEstimator pace,
            long askedAt) {
        contact();
        var now = nanoTime.getAsLong();
        var before = beats.get(node);
        if (before != null && before.renewed().equals(renewed)) {
            beats.put(node, new Beat(renewed, version, Math.max(before.readAt(), askedAt), now, before.seenAt(),
                    before.proven(), interval, pace, before.since()));
            return;
        }
        if (before != null && askedAt <= before.takenAt() && version < before.version()) {
            return; // Two answers were on their way, and the older one came last.
        }
        var unbroken = before != null && !before.missing() && now - before.seenAt() < down(before).toNanos();
        beats.put(node, new Beat(renewed, version, askedAt, now, now, !renewed.isEmpty() && isNew(version, now),
                interval, pace, unbroken ? before.since() : now));
    }

    /** Whether what has this version was written at most {@link #LATE} ago. */
    private boolean isNew(long version, long now) {
        return marks.stream().anyMatch(m -> m.revision() < version && now - m.askedAt() <= LATE.toNanos());
    }

    private static String renewed(Lease lease) { return String.valueOf(lease.getSpec().getRenewTime()); }

    private static Optional<ZonedDateTime> written(Lease lease) {
        return Optional.ofNullable(lease.getSpec().getRenewTime());
    }

    private RenewIntervalEstimator pace(Beat beat) {
        if (beat == null) {
            return RenewIntervalEstimator.UNKNOWN;
        }
        return beat.seenAt() < sightedSince ? beat.pace().afterConnectionLoss() : beat.pace();
    }

    private static Duration promised(Lease lease) {
        var seconds = lease.getSpec().getLeaseDurationSeconds();
        return seconds == null ? USUAL : Duration.ofSeconds(seconds).dividedBy(RENEWALS);
    }

    /** What the operator's limit would be more, were it as many renewals of this node as it is of one by default. */
    private Duration slack(Duration interval) {
        var more = interval.minus(USUAL).toMillis();
        return more <= 0 ? Duration.ZERO : downAfter.multipliedBy(more).dividedBy(USUAL.toMillis());
    }

    private Duration slack(Beat beat) { return slack(Duration.ofNanos(beat.interval())); }

    /** Silence after which this node counts as down. */
    private Duration down(Beat beat) {
        return downAfter.plus(slack(beat));
    }

    private static long version(Lease lease) {
        var version = lease.getMetadata().getResourceVersion();
        return version == null || version.isEmpty() ? 0 : Long.parseLong(version);
    }

    private boolean proven(Beat beat) { return beat != null && beat.proven() && beat.seenAt() >= sightedSince; }

    /** What is known of a node's heartbeat, as of when its Lease was last asked for. */
    public synchronized Heartbeat of(String node) {
        var beat = beats.get(node);
        if (beat == null) {
            return new Heartbeat.Unproven(Duration.ZERO);
        }
        // A Lease that has just appeared, or has just gone, is not silent for as long as we can see.
        var silence = Duration.ofNanos(Math.max(0, beat.readAt() - Math.max(sightedSince, beat.seenAt())));
        var slack = slack(beat);
        if (!proven(beat)) {
            // After an outage, a kubelet retries within 7 s, however short its interval is. It adds up to 4 % of jitter.
            var interval = Math.max(beat.interval(), USUAL.toNanos());
            return new Heartbeat.Unproven(unproven(silence.minus(delay).minus(slack)).silence(),
                    silence.toNanos() > interval + interval / 10);
        }
        var down = silence.compareTo(down(beat)) >= 0;
        if (down) {
            compare();
            var possible = slack(beat.pace().maxPlausibleInterval(Duration.ofNanos(beat.interval())));
            if (possible.compareTo(slack) > 0) {
                // No more: a node that renews still less often would not stay Ready.
                var most = slack.plus(delay);
                var withMostNodes = believedAfter(node).compareTo(down(beat)) > 0;
                return unproven(silence.minus(withMostNodes || possible.compareTo(most) >= 0 ? most : possible));
            }
        }
        var believed = down ? believedAfter(node) : silence;
        return silence.compareTo(believed) < 0
                ? new Heartbeat.MassSilence(believed.minus(silence))
                : new Heartbeat.Heard(silence, slack);
    }

    private static Heartbeat unproven(Duration watched) {
        return new Heartbeat.Unproven(watched.isNegative() ? Duration.ZERO : watched);
    }

    /**
     * Looks whether most nodes are silent now. Those that are late count as well: nodes that are cut off together are
     * not silent for long enough at the same moment, and the first would be believed lost before it shows.
     */
    synchronized void compare() {
        // Nodes that are gone, with their Leases, are not cut off.
        var there = beats.keySet().stream().filter(n -> !beats.get(n).missing()).toList();
        var silent = there.stream().filter(this::late).count();
        if (there.size() >= MANY && 2 * silent > there.size()) {
            together = nanoTime.getAsLong();
        }
    }

    /** Whether it should have renewed by now, and a quarter of its time more. */
    private boolean late(String node) {
        var beat = beats.get(node);
        var due = Duration.ofNanos(beat.interval() + beat.interval() / 4);
        var down = down(beat);
        return quiet(node).compareTo(due.compareTo(down) > 0 ? down : due) >= 0;
    }

    /** How long a node has to be silent: longer if it was not heard of since most were. They do not come back at once. */
    synchronized Duration believedAfter(String node) {
        var beat = beats.get(node);
        if (beat == null) {
            return downAfter;
        }
        var down = down(beat);
        return beat.seenAt() - together < 0 ? down.plus(delay) : down;
    }

    /** How long nothing new has been seen of the node's Lease: whether it is silent, only asking can tell. */
    synchronized Duration quiet(String node) {
        var now = nanoTime.getAsLong();
        var beat = beats.get(node);
        return Duration.ofNanos(beat == null ? 0 : now - Math.max(sightedSince, beat.seenAt()));
    }

    /** Nodes of which nothing new has been told for so long that they would count as down. */
    public synchronized Set<String> silent() {
        return beats.keySet().stream()
                .filter(n -> quiet(n).compareTo(down(beats.get(n))) >= 0).collect(Collectors.toSet());
    }

    /** Nodes of which a Lease was seen. */
    Iterable<String> nodes() { return beats.keySet(); }

    /** How long the node has been seen not Ready, without a gap, up to this question; zero if it is Ready. */
    public synchronized Duration notReadyFor(String node, boolean ready, long askedAt) {
        if (ready) {
            notReadySince.remove(node);
            return Duration.ZERO;
        }
        var now = nanoTime.getAsLong();
        var since = Math.max(allBackSince(), notReadySince.computeIfAbsent(node, n -> now));
        return Duration.ofNanos(Math.max(0, askedAt - since));
    }

    /**
     * Like {@link #notReadyFor}, for a node whose Ready condition is Unknown. After an outage of the API server, the control plane sets
     * that for healthy nodes. A kubelet corrects it only once its watch has reconnected, which takes longer than renewing its Lease.
     */
    public synchronized Duration unknownFor(String node, long askedAt) {
        var notReady = notReadyFor(node, false, askedAt);
        var sinceWatchesAreBack = Duration
                .ofNanos(Math.max(0, askedAt - allBackSince() - delay.multipliedBy(2).toNanos()));
        return notReady.compareTo(sinceWatchesAreBack) < 0 ? notReady : sinceWatchesAreBack;
    }

    /** The last renewal of the node's Lease; empty if there is none. */
    public synchronized String renewal(String node) {
        var beat = beats.get(node);
        return beat == null ? "" : beat.renewed();
    }

    /** Whether the node renewed its Lease after its out-of-service taint was first seen. */
    public synchronized boolean renewedUnderTaint(String node, boolean tainted) {
        if (!tainted) {
            taintedAt.remove(node);
            return false;
        }
        return renewedSince(node, taintedAt.computeIfAbsent(node, this::renewal));
    }

    /** Whether the node's last renewal is another one. A Lease that is gone, with its Node or by hand, renews nothing. */
    public synchronized boolean renewedSince(String node, String renewal) {
        var last = renewal(node);
        return !last.isEmpty() && !last.equals(renewal);
    }
}
