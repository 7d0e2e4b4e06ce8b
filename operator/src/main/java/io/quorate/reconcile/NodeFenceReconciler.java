package io.quorate.reconcile;

import io.fabric8.kubernetes.api.model.Node;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.MaxReconciliationInterval;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.retry.GradualRetry;
import io.quorate.act.FenceActor;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.core.fence.FencePlan;
import io.quorate.core.fence.FencePlanner;
import io.quorate.core.fence.FenceState;
import io.quorate.core.fence.FenceState.Answer;
import io.quorate.core.fence.FenceState.Attempt;
import io.quorate.core.fence.FenceState.Verdict;
import io.quorate.core.fence.FenceState.Word;
import io.quorate.core.fence.FenceTaint;
import io.quorate.observe.node.FenceReading;
import io.quorate.observe.node.Fences;
import io.quorate.port.ApiException;
import io.quorate.port.FencingApi;
import io.quorate.port.InformerCache;
import io.quorate.port.objects.OperatorScope;
import io.quorate.port.objects.Unreadable;
import io.quorate.reconcile.CachedFenceEvaluator.CachedFencePlan;
import io.quorate.reconcile.CachedFenceEvaluator.FenceContext;
import io.quorate.report.Events;
import io.quorate.report.FenceMeter;
import io.quorate.report.FenceView;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** One fence: read, plan, write, and only then carry out what was written. */
@ControllerConfiguration(name = "nodefences", generationAwareEventProcessing = false, maxReconciliationInterval = @MaxReconciliationInterval(interval = 1, timeUnit = TimeUnit.HOURS))
@GradualRetry(maxAttempts = Integer.MAX_VALUE, initialInterval = 500, maxInterval = 5000)
public final class NodeFenceReconciler implements Reconciler<NodeFence> {

    /** What carries an attempt out is not watched: its kind may be anybody's. */
    private static final Duration UNDER_WAY = Duration.ofSeconds(1);
    private static final Duration AT_FIRST = Duration.ofSeconds(30);
    private static final Duration UNTIL_DETACHED = Duration.ofSeconds(5);
    private static final Duration UNTIL_BACK = Duration.ofSeconds(30);
    /**
     * A group that waits looks several times as often. After a change of leaders a fence that no group waits for any more
     * holds up the others of its node for so long.
     */
    private static final Duration LATELY = Duration.ofMinutes(1);
    /** The group records keep what they used of it. */
    private static final Duration KEPT = Duration.ofDays(7);

    private final FencingApi api;
    private final FenceReading reading;
    private final FenceActor actor;
    private final Events events;
    private final Clock clock;
    private final String namespace;
    private final CachedFenceEvaluator cachedFences;
    /** In place of a group, while none has said whether it waits. */
    private static final String NOBODY = "";
    /** Answers of those who have done something, or may have. */
    private static final Set<Answer.Kind> BEGUN = EnumSet.of(Answer.Kind.RUNNING, Answer.Kind.SUCCEEDED,
            Answer.Kind.MACHINE_GONE,
            Answer.Kind.FAILED);

    /** By fence, when each group that waits for it was last in doubt about what it covers. */
    private final Map<String, Map<String, Instant>> awaited = new ConcurrentHashMap<>();
    /** Fences of which it was told that their node may not be declared out of service. */
    private final Set<String> refused = ConcurrentHashMap.newKeySet();
    /** A lost node has a fence for each of its groups. */
    private final Semaphore turns = new Semaphore(8, true);
    /** Fences that are being looked at: by a group and by itself at once, one would undo what the other has begun. */
    private final Set<String> busy = ConcurrentHashMap.newKeySet();

    public NodeFenceReconciler(FencingApi api, FenceReading reading, FenceActor actor, Events events, Clock clock,
            String namespace, Supplier<InformerCache> watched) {
        cachedFences = new CachedFenceEvaluator(actor, reading, clock, watched);
        this.api = api;
        this.namespace = namespace;
        this.reading = reading;
        this.actor = actor;
        this.events = events;
        this.clock = clock;
    }

    @Override
    public UpdateControl<NodeFence> reconcile(NodeFence resource, Context<NodeFence> context) {
        var unreadable = Unreadable.why(resource);
        unreadable.filter(why -> own(resource)).ifPresent(why -> events.unreadable(resource, why));
        var again = own(resource) && unreadable.isEmpty()
                ? Retried.telling(resource, () -> inTurn(resource.getMetadata().getName()))
                : Optional.<Duration>empty();
        return again.map(d -> UpdateControl.<NodeFence>noUpdate().rescheduleAfter(d))
                .orElseGet(UpdateControl::noUpdate);
    }

    private Optional<Duration> inTurn(String name) {
        turns.acquireUninterruptibly();
        try {
            return look(name);
        } finally {
            turns.release();
        }
    }

    private boolean own(NodeFence fence) {
        return OperatorScope.isManagedBy(namespace, fence);
    }

    /** A group is in doubt about what these fences cover, and about nothing that others do: for those it waits no more. */
    public void waits(String group, Collection<String> names) {
        var now = clock.instant();
        names.forEach(n -> awaited.computeIfAbsent(n, x -> new ConcurrentHashMap<>()).put(group, now));
        awaited.forEach((name, groups) -> groups.remove(names.contains(name) ? NOBODY : group));
    }

    /** Returns whether the watch has delivered the fence. If not, only the groups that wait for it reconcile it. */
    boolean isWatched(String name) {
        return cachedFences.isInCache(name);
    }

    /** A group has begun to wait: does what is to be done about the fence, if its watch has told of it. It will tell. */
    public void lookIfTold(String name) {
        if (isWatched(name)) {
            look(name);
        }
    }

    /**
     * Does what is to be done about the fence now, unless that is being done. Returns when to look again; empty if nothing
     * is left to do.
     */
    public Optional<Duration> look(String name) {
        if (!busy.add(name)) {
            return Optional.of(UNDER_WAY);
        }
        try {
            var cached = cachedFences.evaluate(name, awaited(name)).filter(g -> own(g.fence()));
            if (cached.isPresent()) {
                return tell(cached.get());
            }
            // Told of and not found: what was asked lags behind. One that is really gone is not looked at again.
            return api.nodeFence(name).map(f -> own(f) ? look(f) : Optional.<Duration>empty())
                    .orElse(Optional.of(UNDER_WAY));
        } finally {
            busy.remove(name);
        }
    }

    private Optional<Duration> tell(CachedFencePlan cached) {
        return Optional.of(write(cached.fence(), cached.plan(), cached.renewal()) && cached.plan().verdict().isPresent()
                ? UNTIL_BACK
                : UNDER_WAY);
    }

    private Optional<Duration> look(NodeFence fence) {
        var node = api.node(fence.getSpec().node());
        var beside = beside(fence);
        var all = beside.methods();
        var methods = Fences.selecting(node, all, List.of(fence));
        var waiting = awaited(fence.getMetadata().getName());
        var seen = reading.of(beside.fences(), fence, node, methods, waiting.orElse(false));
        if (waiting.isEmpty() && !seen.awaited() && !FencePlanner.back(seen) && Fences.undecided(fence)) {
            return Optional.of(UNDER_WAY);
        }
        var open = seen.open();
        if (open.isPresent()) {
            seen = seen.with(answer(fence, all, methods, node, open.get(), seen));
        }
        var plan = FencePlanner.plan(seen);
        if (open.filter(a -> !plan.goesOn(a)).isPresent() && !BEGUN.contains(seen.answer().kind())) {
            actor.withdraw(fence, all, open.get());
        }
        if (!write(fence, plan, seen.attested().map(Word::renewal))) {
            return Optional.of(UNDER_WAY);
        }
        // A machine that is gone with its Node does not come back to say that its boot is over. What was said of it and
        // is not true stays known: the next one to ask would be told the same.
        var over = seen.over() || node.isEmpty() && old(fence, plan)
                && !plan.verdict().equals(Optional.of(Verdict.Contradicted));
        end(fence, all, over, plan);
        var taint = taint(fence, node, over ? UNTIL_DETACHED : UNDER_WAY, reading.taint(seen, plan, node, methods));
        if (taint.isPresent()) {
            return taint;
        }
        if (over && old(fence, plan)) {
            api.delete(fence);
            cachedFences.forget(fence.getMetadata().getName());
            awaited.remove(fence.getMetadata().getName());
            refused.remove(fence.getMetadata().getName());
            return Optional.empty();
        }
        cachedFences.onLiveRead(fence.getMetadata().getName());
        if (plan.verdict().isEmpty()) {
            return Optional.of(UNDER_WAY);
        }
        return over ? Optional.empty() : Optional.of(UNTIL_BACK);
    }

    private FenceContext beside(NodeFence fence) {
        return cachedFences.cachedContext(fence)
                .map(told -> new FenceContext(told.methods(),
                        Fences.confirmed(told.fences(), f -> Fences.serves(f, fence), api::nodeFence)))
                .orElseGet(() -> new FenceContext(api.fencingMethods(), api.nodeFences()));
    }

    /** Whether a group waits for it; empty until one has said so, or might have, after a start of the operator. */
    private Optional<Boolean> awaited(String name) {
        var now = clock.instant();
        var groups = awaited.computeIfAbsent(name, n -> new ConcurrentHashMap<>(Map.of(NOBODY, now)));
        var lately = groups.values().stream().anyMatch(t -> !t.plus(LATELY).isBefore(now));
        return lately && groups.containsKey(NOBODY) ? Optional.empty() : Optional.of(lately);
    }

    /** What was written to be begun, and is not, is begun if it still may be. */
    private Answer answer(NodeFence fence, List<FencingMethod> all, List<FencingMethod> methods, Optional<Node> node,
            Attempt attempt, FenceState seen) {
        // What has begun goes on, also where its method selects the node no more.
        var answer = actor.answer(fence, all, attempt, node);
        return answer.kind() == Answer.Kind.NONE && FencePlanner.begins(seen, attempt)
                ? actor.begin(fence, methods, attempt, node, seen.timeout(attempt))
                : answer;
    }

    private void end(NodeFence fence, List<FencingMethod> methods, boolean over, FencePlan plan) {
        plan.attempts().stream().filter(a -> switch (a.result()) {
            case Running -> false;
            case Succeeded -> over;
            case TimedOut -> over || !plan.hopesFor(a);
            case Failed, Refused -> true;
        }).forEach(a -> actor.end(fence, methods, a));
    }

    /** Returns when to look again for its sake; empty if nothing is left to do. */
    private Optional<Duration> taint(NodeFence fence, Optional<Node> node, Duration again, FenceTaint what) {
        return switch (what) {
            case NOTHING -> Optional.empty();
            case WAIT -> Optional.of(again);
            case SET, TAKE_OFF -> {
                try {
                    var done = actor.taint(node.orElseThrow(), what == FenceTaint.SET);
                    if (done) {
                        events.tell(fence, false, what == FenceTaint.SET ? "OutOfServiceSet" : "OutOfServiceTakenOff",
                                what == FenceTaint.SET
                                        ? "Added the out-of-service taint to " + fence.getSpec().node() + ", so that"
                                                + " its volumes are detached"
                                        : "Removed the out-of-service taint from " + fence.getSpec().node()
                                                + ": the node has rebooted and its volumes are detached");
                    }
                    yield done ? Optional.empty() : Optional.of(again);
                } catch (ApiException e) {
                    if (!e.refused()) {
                        throw e;
                    }
                    if (refused.add(fence.getMetadata().getName())) {
                        events.tell(fence, true, "OutOfServiceRefused", (e.code() == HttpURLConnection.HTTP_FORBIDDEN
                                ? "Cannot change the taints of " + fence.getSpec().node() + "; install the chart with"
                                        + " fencing.outOfService=true: "
                                : "Cannot change the taints of " + fence.getSpec().node() + "; allow Quorate to do so"
                                        + " in the webhook or policy that rejects the change: ")
                                + e.getMessage());
                    }
                    yield Optional.of(UNTIL_BACK);
                }
            }
        };
    }

    private boolean old(NodeFence fence, FencePlan plan) {
        var last = plan.attempts().isEmpty()
                ? Instant.parse(fence.getMetadata().getCreationTimestamp())
                : plan.attempts().getLast().ended().orElse(clock.instant());
        return plan.verdict().isPresent() && last.plus(KEPT).isBefore(clock.instant());
    }

    /** Whether nothing was done for it yet, as is so for a moment: of the fences of a lost node mostly one serves all others. */
    private boolean waits(NodeFence fence, FencePlan plan) {
        // What stands there at first is the API server's word.
        var unseen = fence.getStatus() == null || fence.getStatus().observedGeneration() == null;
        return unseen && plan.plain() && plan.attempts().isEmpty() && Instant
                .parse(fence.getMetadata().getCreationTimestamp()).plus(AT_FIRST).isAfter(clock.instant());
    }

    /** Whether what is written is what was planned; if not, somebody was quicker. */
    private boolean write(NodeFence fence, FencePlan plan, Optional<String> renewal) {
        var next = FenceView.of(plan, fence, renewal, clock.instant());
        if (next.equals(fence.getStatus()) || waits(fence, plan)) {
            return true;
        }
        var changed = new NodeFence();
        changed.setMetadata(fence.getMetadata());
        changed.setSpec(fence.getSpec());
        changed.setStatus(next);
        try {
            api.updateStatus(changed);
        } catch (ApiException e) {
            if (e.overtaken()) {
                return false;
            }
            throw e;
        }
        FenceMeter.count(Optional.ofNullable(fence.getStatus()), next);
        var condition = next.conditions().getFirst();
        var before = Optional.ofNullable(fence.getStatus()).map(s -> s.conditions().getFirst().getMessage());
        // A success is announced once, even if an earlier version worded its message differently.
        var announced = "True".equals(condition.getStatus()) && Fences.condition(fence)
                .filter(c -> condition.getReason().equals(c.getReason())).isPresent();
        if (!plan.plain() && !plan.served() && !announced && !before.equals(Optional.of(condition.getMessage()))) {
            events.tell(fence, "False".equals(condition.getStatus()), condition.getReason(), condition.getMessage());
        }
        return true;
    }
}
