package io.quorate.reconcile;

import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.core.Planner;
import io.quorate.core.report.ConditionType;
import io.quorate.core.report.Report;
import io.quorate.core.state.Recorded;
import io.quorate.core.step.Change;
import io.quorate.core.step.FailedSteps;
import io.quorate.core.step.Step;
import io.quorate.observe.Depth;
import io.quorate.observe.OptionalReads;
import io.quorate.observe.policy.Declarations;
import io.quorate.port.ApiException;
import io.quorate.port.cache.ReadMode;
import io.quorate.reconcile.Progress.Done;
import io.quorate.reconcile.Progress.Outcome;
import io.quorate.reconcile.StatusTiming.Due;
import io.quorate.reconcile.TrackedGroup.Requeue;
import io.quorate.report.FailureConditions;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One reconciliation of a group: plan and apply steps until none is left, then write the status. The operator calls {@link #advance} in a
 * loop, and the simulation injects faults between the calls. Errors that persist are worked around as far as that is safe, and thrown at
 * the end, so that the reconciliation is retried. Not thread-safe.
 */
public final class Reconciliation {

    private static final Logger LOG = LoggerFactory.getLogger(Reconciliation.class);
    private static final int MAX_PLANS = 32;
    private static final Done UNFINISHED = new Done(Outcome.UNFINISHED, Optional.of(Duration.ofMillis(200)));
    private static final Duration DELETION_POLL_INTERVAL = Duration.ofSeconds(15);
    private static final Duration UNWATCHED_FENCE_POLL_INTERVAL = Duration.ofSeconds(1);

    private record StepFailure(Step step, ApiException error) {}

    private final GroupLoop loop;
    private final ResourceGroup group;
    private final TrackedGroup tracked;
    private final Deque<Step> pending = new ArrayDeque<>();
    /** The latest plan; null before the first. */
    private Evaluation current;
    private int plans;
    private boolean holdsPermit;
    private FailedSteps skipped = FailedSteps.NONE;
    private Optional<StepFailure> stepFailure = Optional.empty();
    private boolean reported;

    Reconciliation(GroupLoop loop, ResourceGroup group, TrackedGroup tracked) {
        this.loop = loop;
        this.group = group;
        this.tracked = tracked;
        tracked.failures.onStart();
    }

    /** Computes one plan, applies one step, or writes the status. The reconciliation has ended once this returns {@code Done} or throws. */
    public Progress advance() {
        var ended = true;
        try {
            var progress = next();
            ended = progress instanceof Done;
            if (ended) {
                tracked.failures.onSuccess();
            }
            return progress;
        } catch (RuntimeException e) {
            onFailure(e);
            throw e;
        } finally {
            if (ended && holdsPermit) {
                loop.permits.release();
            }
        }
    }

    /** Returns whether the next advance may act on the reads of an earlier one. */
    public boolean reusesReads() {
        return !pending.isEmpty() || plans > 0 && tracked.cache.isInLivePass();
    }

    private Progress next() {
        if (!pending.isEmpty()) {
            return apply(pending.remove());
        }
        if (plans > 0 && current.plan().steps().isEmpty()) {
            return finish();
        }
        return plans < MAX_PLANS ? plan() : UNFINISHED;
    }

    private Progress plan() {
        var evaluation = tracked.cache.mode().isCached() ? planIdleGroup() : continueLivePass();
        if (evaluation.isEmpty()) {
            loop.forget(group);
            return UNFINISHED;
        }
        plans++;
        current = evaluation.get();
        pending.addAll(current.plan().steps());
        var state = current.observation().state();
        loop.agents.ifPresent(registry -> registry.recordPlan(state));
        if (pending.isEmpty()) {
            tracked.cache.endLive(!current.isReady());
        }
        return new Progress.Planned(current, skipped);
    }

    /** Plans from the informer caches, which usually takes no request, and again from live reads if there is work to do. */
    private Optional<Evaluation> planIdleGroup() {
        var due = tracked.dueRequeue();
        // The check for a stalled watch gives way to groups that have work to do.
        if (due.equals(Optional.of(Requeue.WAITING)) && !loop.permits.hasQueue()) {
            acquirePermit();
            tracked.cache.beginLive();
            return planLive();
        }
        due.ifPresent(
                why -> tracked.cache.resync(why == Requeue.PERIODIC ? TrackedGroup.RESYNC_INTERVAL : Duration.ZERO));
        var cached = evaluate(Depth.ROUTINE).filter(this::isSafeOnStaleData);
        if (cached.isPresent()) {
            tracked.scheduleRequeue(cached.get(), due.isPresent());
            return cached;
        }
        if (!tracked.cache.tryResumeLive(loop.reads::hasChanged)) {
            acquirePermit();
            tracked.cache.beginLiveAfterEvent();
        }
        return planLive();
    }

    /**
     * A cached plan may record that the group has started, and update the status. Both writes fail if the object has changed. It may not
     * release the group or report it as suspended, because a stale cache could hide an instance. It is also discarded if the
     * informer has not delivered the record yet, without which a group that selects its owners seems to have none.
     */
    private boolean isSafeOnStaleData(Evaluation cached) {
        var plan = cached.plan();
        var state = cached.observation().state();
        var lacksRecord = state.recorded() instanceof Recorded.Absent && plan.report().epoch() > 0;
        // With a current pod cache and a stale record, a pod that was proven stopped seems to have vanished.
        var stalls = plan.report().condition(ConditionType.Stalled).answer() == Report.Answer.TRUE
                && !cached.observation().group().holds(ConditionType.Stalled.name());
        return !plan.released() && !lacksRecord && !stalls
                && plan.steps().stream().allMatch(s -> s instanceof Step.WriteRecord w && w.change() == Change.Started)
                && (plan.report().condition(ConditionType.Suspended).answer() != Report.Answer.TRUE
                        || loop.reporter.told(plan.report(), cached.observation()));
    }

    private Optional<Evaluation> continueLivePass() {
        if (plans == 0 && !tracked.cache.isInLivePass()) {
            acquirePermit();
        }
        // The reads of an earlier reconciliation may predate the event that triggered this one, and that event is not delivered again.
        if (!reusesReads()) {
            tracked.cache.beginLive();
        }
        return planLive();
    }

    private Optional<Evaluation> planLive() {
        var evaluation = evaluate(Depth.ROUTINE);
        if (evaluation.filter(live -> live.plan().leavesOnlineNode(live.observation().state())).isPresent()) {
            tracked.cache.beginLive();
            evaluation = evaluate(Depth.PREFLIGHT);
        }
        evaluation.ifPresent(live -> tracked.scheduleRequeue(live, true));
        return evaluation;
    }

    /** Returns empty if the group no longer exists or cannot be decoded. */
    private Optional<Evaluation> evaluate(Depth depth) {
        var api = loop.reads.api(tracked.cache);
        var optional = new OptionalReads(tracked.failures.isPersistent());
        return loop.observer
                .observe(api, group.getMetadata().getNamespace(), group.getMetadata().getName(), optional, depth)
                .map(seen -> new Evaluation(seen, loop.planTimer.record(() -> Planner.plan(seen.state(), skipped)), api,
                        optional.error()));
    }

    /** Called at most once, because a live pass lasts until the reconciliation's last plan. */
    private void acquirePermit() {
        loop.permits.acquire(tracked.sinceLastStep().isPresent());
        holdsPermit = true;
    }

    private Progress apply(Step step) {
        try {
            if (take(step)) {
                tracked.onStepApplied();
                loop.announce(step, current.observation());
                return new Progress.Stepped(step, true);
            }
            LOG.debug("Step {} of group {} met a conflict", step.getClass().getSimpleName(), GroupLoop.key(group));
        } catch (ApiException e) {
            skipOrThrow(new StepFailure(step, e));
        }
        // The remaining steps may depend on this one. Node records have frequent conflicts, which the cache handles by itself.
        pending.clear();
        if (!(step instanceof Step.WriteNodeRecord)) {
            tracked.cache.beginLive();
        }
        return new Progress.Stepped(step, false);
    }

    /** A lost record is rebuilt from the group's epoch and owners, so the epoch is never published beside outdated owners. */
    private boolean take(Step step) {
        var seen = current.observation();
        var needsOwners = step instanceof Step.ShowEpoch
                && !Declarations.owners(seen.group()).equals(seen.state().declared().nodes());
        return needsOwners
                ? writeStatus().outcome() == Outcome.SETTLED
                : loop.actor.using(current.api()).take(step, seen);
    }

    private void skipOrThrow(StepFailure failure) {
        if (!failure.error().refused() && !tracked.failures.isPersistent()) {
            throw failure.error();
        }
        var more = skipped.with(failure.step());
        if (more.isEmpty()) {
            stepFailure = Optional.of(failure);
            writeStatus();
            throw failure.error();
        }
        skipped = more.get();
        stepFailure = stepFailure.or(() -> Optional.of(failure));
    }

    private Progress finish() {
        var awaited = current.plan().report().fences();
        loop.fences.waits(GroupLoop.key(group), awaited);
        if (current.plan().released()) {
            loop.forget(group);
            loop.agents.ifPresent(registry -> registry.removeGroup(current.observation().state().declared().uid()));
            return new Done(Outcome.RELEASED, Optional.empty());
        }
        var error = stepFailure.map(StepFailure::error).or(current::readError);
        var done = switch (statusTiming(error.isPresent()).due()) {
            case Due.Now() -> writeStatus();
            case Due.After(var delay) -> done(Optional.of(delay));
            case Due.Throttled() -> writeStatusInTurn();
        };
        if (!current.isCached()) {
            // The events of these fences may never come, so the group that waits for them reconciles them.
            awaited.forEach(current.api().mode() == ReadMode.LIVE ? loop.fences::look : loop.fences::lookIfTold);
        }
        if (error.isPresent()) {
            throw error.get();
        }
        if (current.isReady() && done.outcome() == Outcome.SETTLED) {
            tracked.onReady();
        }
        return done;
    }

    private StatusTiming statusTiming(boolean failed) {
        var state = current.observation().state();
        var unseenOwner = state.declared().nodes().stream().anyMatch(node -> state.standing(node).unseen());
        return new StatusTiming(failed || current.isReady() != current.observation().group().holds("Ready"),
                Optional.of(loop.heartbeats.connectedFor()).filter(_ -> unseenOwner),
                tracked.sinceLastStep().filter(_ -> !current.isReady()), loop.permits.hasQueue(),
                current.isCached());
    }

    private Done writeStatusInTurn() {
        if (loop.reporter.told(current.plan().report(), current.observation())) {
            return done(Optional.empty());
        }
        var delay = loop.statusWrites.tryBegin();
        if (delay.isPresent()) {
            return done(delay);
        }
        try {
            return writeStatus();
        } finally {
            loop.statusWrites.end();
        }
    }

    private Done writeStatus() {
        var planned = current.plan().report();
        var report = stepFailure.map(f -> FailureConditions.writeRefused(planned, f.step(), f.error().getMessage()))
                .or(() -> current.readError().flatMap(_ -> tracked.failures.overdueError())
                        .map(why -> FailureConditions.readFailed(planned, why)))
                .orElse(planned);
        reported = true;
        try {
            loop.reporter.using(current.api()).tell(report, current.observation());
            return done(Optional.empty());
        } catch (ApiException e) {
            if (e.overtaken()) {
                return UNFINISHED;
            }
            throw e;
        }
    }

    private Done done(Optional<Duration> statusDelay) {
        var deletion = Optional.of(DELETION_POLL_INTERVAL).filter(_ -> group.isMarkedForDeletion());
        var fence = Optional.of(UNWATCHED_FENCE_POLL_INTERVAL)
                .filter(_ -> !current.plan().report().fences().stream().allMatch(loop.fences::isWatched));
        return new Done(Outcome.SETTLED,
                Stream.of(current.plan().lookAgain(), statusDelay, deletion, fence).flatMap(Optional::stream)
                        .min(Duration::compareTo));
    }

    private void onFailure(RuntimeException error) {
        tracked.failures.onFailure(error);
        try {
            tracked.failures.overdueError().filter(_ -> !reported).ifPresent(why -> loop.reporter.failing(group, why));
        } catch (ApiException e) {
            error.addSuppressed(e);
        }
    }
}
