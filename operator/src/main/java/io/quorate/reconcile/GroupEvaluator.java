package io.quorate.reconcile;

import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.Timer;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.core.Plan;
import io.quorate.core.Planner;
import io.quorate.core.report.ConditionType;
import io.quorate.core.report.Report;
import io.quorate.core.state.Recorded;
import io.quorate.core.step.Change;
import io.quorate.core.step.FailedSteps;
import io.quorate.core.step.Step;
import io.quorate.observe.Observation;
import io.quorate.observe.Observer;
import io.quorate.observe.OptionalReads;
import io.quorate.port.cache.CachingApi;
import io.quorate.port.cache.ReadMode;
import io.quorate.port.cache.ReconcileCache;
import io.quorate.port.cache.SharedReads;
import io.quorate.report.Reporter;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Computes a group's plan, and chooses the {@link ReadMode} for it.
 *
 * <p>
 * An idle group is planned from the informer caches first, which usually takes no API request. Only two kinds of write may follow
 * from such a plan: recording that the group has started, and a status update, except one that reports a suspension. Every other
 * plan is discarded and computed again from live reads.
 */
public final class GroupEvaluator {

    /** The longest time between two reads of objects that have no informer. Equals JOSDK's maximum reconciliation interval. */
    static final Duration RESYNC_INTERVAL = Duration.ofMinutes(5);
    /** How long after a step the status of a group that is not ready counts as transient. */
    private static final Duration TRANSIENT_STATUS_WINDOW = Duration.ofSeconds(1);
    /** The same while groups queue for live passes. The controllers and the scheduler are then slow too. */
    private static final Duration BUSY_STATUS_WINDOW = Duration.ofSeconds(10);
    /** How long the first heartbeat of a node may take. A kubelet renews its Lease every 10 s; under load one or two are late. */
    private static final Duration FIRST_HEARTBEAT_TIMEOUT = Duration.ofSeconds(30);
    private static final Timer PLAN_TIMER = Timer.builder("quorate.plan")
            .description("Time taken to compute one plan for a group, excluding API requests.")
            .register(Metrics.globalRegistry);

    private final SharedReads reads;
    private final Observer observer;
    private final Reporter reporter;
    private final LongSupplier nanoTime;
    private final Supplier<Duration> connectedFor;
    private final Semaphore livePassPermits;
    private final Map<String, TrackedGroup> groups = new ConcurrentHashMap<>();

    /**
     * A plan, and the observation that it was computed from.
     *
     * @param api made the observation. Apply the plan's steps and write the status through it, so that the next plan sees them.
     */
    public record Decision(Observation observation, Plan plan, CachingApi api) {

        /** Returns the mode in which the observation was read. */
        public ReadMode mode() { return api.mode(); }
    }

    /** The errors that an evaluation works around. */
    public record Tolerance(OptionalReads reads, FailedSteps steps) {

        /** Returns a tolerance under which every error is thrown. */
        public static Tolerance none() {
            return new Tolerance(new OptionalReads(false), FailedSteps.NONE);
        }
    }

    /** Determines how a group is read once its requeue time has come. */
    private enum Requeue {
        /** The plan asked for no requeue. A cached pass may reuse reads that are up to a resync interval old. */
        PERIODIC,
        /** The group is ready and its plan asked for a requeue. A cached pass reads all unwatched objects again. */
        TIMER,
        /** The group is not ready and waits for something. It gets a live pass, because a watch may have stalled. */
        WAITING
    }

    /** The state that is kept for a group between reconciliations. */
    private static final class TrackedGroup {
        private final ReconcileCache cache;
        /** When the group must be read again even if no event arrives, on the monotonic clock. */
        private long requeueAt;
        private Requeue requeue = Requeue.TIMER;
        private OptionalLong lastStepAt = OptionalLong.empty();
        private boolean holdsPermit;
        /** Whether the current reconciliation has made live reads. */
        private boolean hasBegun;

        private TrackedGroup(ReconcileCache cache) {
            this.cache = cache;
        }
    }

    /**
     * @param nanoTime the operator's monotonic clock
     * @param connectedFor how long the operator has been able to receive heartbeats
     * @param livePassPermits limits how many groups begin a live pass at once. Resuming a pass needs no permit, so when many groups
     *            lose their node, the first ones finish their failover while the last ones still wait.
     */
    public GroupEvaluator(SharedReads reads, Observer observer, Reporter reporter, LongSupplier nanoTime,
            Supplier<Duration> connectedFor, Semaphore livePassPermits) {
        this.reads = reads;
        this.observer = observer;
        this.reporter = reporter;
        this.nanoTime = nanoTime;
        this.connectedFor = connectedFor;
        this.livePassPermits = livePassPermits;
    }

    /** Runs work that calls {@link #evaluate} for a group, and then releases the live pass permit if the group acquired one. */
    public <T> T reconcile(String namespace, String name, Supplier<T> work) {
        var group = tracked(namespace, name);
        try {
            return work.get();
        } finally {
            group.hasBegun = false;
            if (group.holdsPermit) {
                group.holdsPermit = false;
                livePassPermits.release();
            }
        }
    }

    /** Computes the group's next plan; call it inside {@link #reconcile}. Empty if the group is deleted or cannot be decoded. */
    public Optional<Decision> evaluate(String namespace, String name, Tolerance tolerance) {
        var group = tracked(namespace, name);
        if (group.cache.mode().isCached()) {
            // The check for a stalled watch gives way to groups that have work to do.
            var overdue = group.requeue == Requeue.WAITING && isDue(group) && !livePassPermits.hasQueuedThreads();
            var cached = overdue
                    ? Optional.<Decision>empty()
                    : evaluateCached(group, namespace, name, tolerance);
            if (cached.isPresent()) {
                if (isReady(cached.get().plan()) || group.cache.isLivePassExpired()) {
                    group.cache.endLive(false);
                }
                return cached;
            }
            if (overdue) {
                acquirePermit(group);
                group.cache.beginLive();
            } else if (!group.cache.tryResumeLive(reads::hasChanged)) {
                acquirePermit(group);
                group.cache.beginLiveAfterEvent();
            }
        } else if (group.cache.isLivePassExpired()) {
            // A group that is in the middle of its steps does not queue behind those that have not begun.
            if (!group.hasBegun) {
                acquirePermit(group);
            }
            group.cache.beginLive();
        }
        group.hasBegun = true;
        return evaluateLive(group, namespace, name, tolerance);
    }

    /** Returns a plan from the informer caches, or empty if the group needs a live pass. */
    private Optional<Decision> evaluateCached(TrackedGroup group, String namespace, String name, Tolerance tolerance) {
        var due = isDue(group);
        if (due) {
            group.cache.resync(group.requeue == Requeue.PERIODIC ? RESYNC_INTERVAL : Duration.ZERO);
        }
        var decision = decide(reads.api(group.cache), namespace, name, tolerance).filter(this::isSafeOnStaleData);
        decision.ifPresent(d -> scheduleRequeue(group, d.plan(), due ? nextResync() : group.requeueAt));
        return decision;
    }

    private Optional<Decision> evaluateLive(TrackedGroup group, String namespace, String name, Tolerance tolerance) {
        var decision = decide(reads.api(group.cache), namespace, name, tolerance);
        if (decision.isEmpty()) {
            forget(namespace, name);
        }
        decision.map(Decision::plan).filter(plan -> plan.steps().isEmpty()).ifPresent(plan -> {
            group.cache.endLive(!isReady(plan));
            scheduleRequeue(group, plan, nextResync());
        });
        return decision;
    }

    private Optional<Decision> decide(CachingApi api, String namespace, String name, Tolerance tolerance) {
        return observer.observe(api, namespace, name, tolerance.reads()).map(
                observation -> new Decision(observation,
                        PLAN_TIMER.record(() -> Planner.plan(observation.state(), tolerance.steps())),
                        api));
    }

    /**
     * Returns whether a plan from the informer caches may be used. It may record that the group has started, and update the
     * status. Both writes are conditional on the resourceVersion that was read. It may not release the group, or write a status
     * that reports the group as suspended.
     */
    private boolean isSafeOnStaleData(Decision decision) {
        var plan = decision.plan();
        var state = decision.observation().state();
        var lacksRecord = state.recorded() instanceof Recorded.Absent && state.shownEpoch() > 0;
        return !plan.released() && !lacksRecord
                && plan.steps().stream().allMatch(s -> s instanceof Step.WriteRecord w && w.change() == Change.Started)
                && (plan.report().condition(ConditionType.Suspended).answer() != Report.Answer.TRUE
                        || reporter.told(plan.report(), decision.observation()));
    }

    private void acquirePermit(TrackedGroup group) {
        if (!group.holdsPermit && (livePassPermits.hasQueuedThreads() || !livePassPermits.tryAcquire())) {
            livePassPermits.acquireUninterruptibly();
        }
        group.holdsPermit = true;
    }

    private TrackedGroup tracked(String namespace, String name) {
        return groups.computeIfAbsent(namespace + "/" + name, _ -> {
            // Most groups are idle when the operator starts, so the first pass is a cached one.
            var group = new TrackedGroup(new ReconcileCache(nanoTime));
            group.cache.endLive(false);
            group.requeueAt = nextResync();
            return group;
        });
    }

    /** @param deadline the latest requeue time, so that a stream of events cannot postpone the requeue forever */
    private void scheduleRequeue(TrackedGroup group, Plan plan, long deadline) {
        var requested = nanoTime.getAsLong() + plan.lookAgain().orElse(RESYNC_INTERVAL).toNanos();
        group.requeueAt = requested - deadline < 0 ? requested : deadline;
        if (plan.lookAgain().isEmpty()) {
            group.requeue = Requeue.PERIODIC;
        } else {
            group.requeue = isReady(plan) ? Requeue.TIMER : Requeue.WAITING;
        }
    }

    private long nextResync() { return nanoTime.getAsLong() + RESYNC_INTERVAL.toNanos(); }

    private boolean isDue(TrackedGroup group) { return nanoTime.getAsLong() - group.requeueAt >= 0; }

    static boolean isReady(Plan plan) {
        return plan.report().condition(ConditionType.Ready).answer() == Report.Answer.TRUE;
    }

    /** Returns whether a live pass is in progress that the next {@link #evaluate} continues. */
    public boolean isInLivePass(String namespace, String name) {
        var cache = tracked(namespace, name).cache;
        return !cache.mode().isCached() && !cache.isLivePassExpired();
    }

    /**
     * Discards the responses of a live pass that an earlier reconciliation left unfinished. They may predate the event that
     * triggered this reconciliation, and that event is not delivered again.
     */
    public void discardUnfinishedPass(String namespace, String name) {
        var cache = tracked(namespace, name).cache;
        if (isInLivePass(namespace, name)) {
            cache.beginLive();
        }
    }

    /** Begins a new live pass after a step met a conflict. After a conflict on a node record, only that record is read again. */
    public void onConflict(String namespace, String name, Step step) {
        if (!(step instanceof Step.WriteNodeRecord)) {
            tracked(namespace, name).cache.beginLive();
        }
    }

    /** Notes the time of a successful step, for {@link #statusDelay}. */
    public void onStepApplied(ResourceGroup group) {
        var meta = group.getMetadata();
        tracked(meta.getNamespace(), meta.getName()).lastStepAt = OptionalLong.of(nanoTime.getAsLong());
    }

    /**
     * Returns how long to postpone a status update that is probably transient, or empty to write it now. A status is transient
     * just after a step, and while the first heartbeat of an owner is outstanding. A change of readiness is never postponed.
     */
    public Optional<Duration> statusDelay(Decision decision) {
        var group = decision.observation().group();
        var state = decision.observation().state();
        var heartbeatWait = FIRST_HEARTBEAT_TIMEOUT.minus(connectedFor.get());
        if (heartbeatWait.isPositive() && isReady(decision.plan()) == Reporter.saysReady(group)
                && state.declared().nodes().stream().anyMatch(n -> state.standing(n).unseen())) {
            return Optional.of(heartbeatWait);
        }
        var meta = group.getMetadata();
        var lastStepAt = tracked(meta.getNamespace(), meta.getName()).lastStepAt;
        var window = livePassPermits.hasQueuedThreads() ? BUSY_STATUS_WINDOW : TRANSIENT_STATUS_WINDOW;
        return lastStepAt.isEmpty() || isReady(decision.plan()) || Reporter.saysReady(group)
                ? Optional.empty()
                : Optional.of(window.minusNanos(nanoTime.getAsLong() - lastStepAt.getAsLong()))
                        .filter(Duration::isPositive);
    }

    /** Drops the state of a deleted group. */
    public void forget(String namespace, String name) {
        groups.remove(namespace + "/" + name);
    }
}
