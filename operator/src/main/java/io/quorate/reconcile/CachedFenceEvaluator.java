package io.quorate.reconcile;

import io.quorate.act.FenceActor;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.core.fence.FencePlan;
import io.quorate.core.fence.FencePlanner;
import io.quorate.core.fence.FenceState.Answer;
import io.quorate.core.fence.FenceState.Presence;
import io.quorate.core.fence.FenceState.Word;
import io.quorate.core.fence.FenceTaint;
import io.quorate.observe.node.FenceReading;
import io.quorate.observe.node.Fences;
import io.quorate.port.InformerCache;
import io.quorate.port.objects.Unreadable;
import io.quorate.report.FenceView;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Plans a NodeFence from the informer caches. Most reconciliations of a fence have nothing to do: another fence of the same
 * node goes first, an attempt is in progress, or the fence is decided and its node is still down. In these cases the only live
 * read is that of the attempt in progress, such as its Job. In all other cases the caller must read live.
 */
final class CachedFenceEvaluator {

    /** A fence is read live after this time even without an event, because a watch may have stalled. */
    private static final Duration UNDECIDED_RESYNC_INTERVAL = Duration.ofSeconds(15);
    private static final Duration DECIDED_RESYNC_INTERVAL = Duration.ofMinutes(5);
    private static final Set<Answer.Kind> IN_PROGRESS = EnumSet.of(Answer.Kind.WAITING, Answer.Kind.RUNNING);

    /**
     * A plan that was computed from the informer caches.
     *
     * @param renewal the renewal of the node's Lease that was recorded with a person's attestation
     */
    record CachedFencePlan(NodeFence fence, FencePlan plan, Optional<String> renewal) {}

    private final FenceActor actor;
    private final FenceReading reader;
    private final Clock clock;
    private final Supplier<InformerCache> informers;
    private final Map<String, Instant> lastLiveRead = new ConcurrentHashMap<>();

    CachedFenceEvaluator(FenceActor actor, FenceReading reader, Clock clock, Supplier<InformerCache> informers) {
        this.actor = actor;
        this.reader = reader;
        this.clock = clock;
        this.informers = informers;
    }

    /** All FencingMethods and all NodeFences. */
    record FenceContext(List<FencingMethod> methods, List<NodeFence> fences) {}

    /**
     * Returns the cached context for a live reconciliation of this fence, or empty if the context must be read live too. That
     * is the case if an attempt may be about to begin, which must not run beside another one, or if a watch may have stalled.
     */
    Optional<FenceContext> cachedContext(NodeFence fence) {
        return !isInCache(fence.getMetadata().getName()) || Fences.tried(fence) || !wasReadRecently(fence)
                ? Optional.empty()
                : Optional.of(cachedContext());
    }

    private FenceContext cachedContext() {
        return new FenceContext(Unreadable.without(informers.get().fencingMethods()),
                Unreadable.without(informers.get().nodeFences()));
    }

    /** Returns whether the informer cache contains the fence. */
    boolean isInCache(String name) {
        return informers.get().nodeFence(name).isPresent();
    }

    /** Notes that the fence has just been reconciled from live reads. */
    void onLiveRead(String name) {
        lastLiveRead.put(name, clock.instant());
    }

    /** Drops the state of a deleted fence. */
    void forget(String name) { lastLiveRead.remove(name); }

    /**
     * Returns a plan if it requires at most a status update, or empty if the fence must be read live now. The update may record
     * a new attempt, but the attempt begins only after a live read. It never records a verdict.
     *
     * @param awaited whether a group waits for the fence; empty if that is not known yet
     */
    Optional<CachedFencePlan> evaluate(String name, Optional<Boolean> awaited) {
        return awaited.isEmpty()
                ? Optional.empty()
                : informers.get().nodeFence(name).filter(f -> f.getSpec() != null)
                        .filter(this::wasReadRecently)
                        .flatMap(f -> planFromCache(f, awaited.get()));
    }

    /** Returns false if a live read is due, or if the clock has jumped back. The first call for a fence counts as a live read. */
    private boolean wasReadRecently(NodeFence fence) {
        var now = clock.instant();
        var last = lastLiveRead.computeIfAbsent(fence.getMetadata().getName(), _ -> now);
        return !last.isAfter(now) && last
                .plus(Fences.undecided(fence) ? UNDECIDED_RESYNC_INTERVAL : DECIDED_RESYNC_INTERVAL).isAfter(now);
    }

    private Optional<CachedFencePlan> planFromCache(NodeFence fence, boolean awaited) {
        var node = informers.get().node(fence.getSpec().node());
        var context = cachedContext();
        var methods = Fences.selecting(node, context.methods(), List.of(fence));
        var state = reader.heard(context.fences(), fence, node, methods, awaited);
        if (state.open().isPresent()) {
            state = state.with(actor.answer(fence, context.methods(), state.open().get(), node));
            if (!IN_PROGRESS.contains(state.answer().kind())) {
                return Optional.empty();
            }
        }
        var plan = FencePlanner.plan(state);
        var renewal = state.attested().map(Word::renewal);
        var statusIsCurrent = FenceView.of(plan, fence, renewal, clock.instant()).equals(fence.getStatus());
        // Only a live read of its Lease shows whether a node has stopped sending heartbeats.
        var needsLeaseRead = plan.verdict().isEmpty() && state.node() != Presence.SILENT && !state.urgent();
        return needsLeaseRead || state.over()
                || !statusIsCurrent && (plan.verdict().isPresent() || state.open().isPresent())
                || reader.taint(state, plan, node, methods) != FenceTaint.NOTHING
                        ? Optional.empty()
                        : Optional.of(new CachedFencePlan(fence, plan, renewal));
    }
}
