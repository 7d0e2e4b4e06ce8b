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
 * What the watches have told of a fence. Mostly nothing is to be done about it: another one of its node comes first, somebody
 * carries it out, or it is decided and its node still away. Then nobody is asked but who carries it out.
 */
final class CachedFenceEvaluator {

    /** After this time a fence is looked at though nothing was heard: a watch may have fallen silent. */
    private static final Duration UNDECIDED = Duration.ofSeconds(15);
    private static final Duration DECIDED = Duration.ofMinutes(5);
    private static final Set<Answer.Kind> AT_IT = EnumSet.of(Answer.Kind.WAITING, Answer.Kind.RUNNING);

    /**
     * What follows from what was told.
     *
     * @param renewal of the node's Lease, as noted with a person's word
     */
    record CachedFencePlan(NodeFence fence, FencePlan plan, Optional<String> renewal) {}

    private final FenceActor actor;
    private final FenceReading reading;
    private final Clock clock;
    private final Supplier<InformerCache> watched;
    private final Map<String, Instant> onLiveRead = new ConcurrentHashMap<>();

    CachedFenceEvaluator(FenceActor actor, FenceReading reading, Clock clock, Supplier<InformerCache> watched) {
        this.actor = actor;
        this.reading = reading;
        this.clock = clock;
        this.watched = watched;
    }

    /** Methods, and all fences that there are. */
    record FenceContext(List<FencingMethod> methods, List<NodeFence> fences) {}

    /**
     * What was told, for a look at this fence; empty if it has to be asked for: an attempt may be about to begin, which must not
     * be a second one, or a watch may have fallen silent.
     */
    Optional<FenceContext> cachedContext(NodeFence fence) {
        return !isInCache(fence.getMetadata().getName()) || Fences.tried(fence) || !lately(fence)
                ? Optional.empty()
                : Optional.of(told());
    }

    private FenceContext told() {
        return new FenceContext(Unreadable.without(watched.get().fencingMethods()),
                Unreadable.without(watched.get().nodeFences()));
    }

    /** Whether the watch has told of it. */
    boolean isInCache(String name) {
        return watched.get().nodeFence(name).isPresent();
    }

    /** The fence has been looked at. */
    void onLiveRead(String name) { onLiveRead.put(name, clock.instant()); }

    /** It is gone. */
    void forget(String name) { onLiveRead.remove(name); }

    /**
     * How it stands, if nothing is to be done about it but to write that, or that an attempt is to begin: it begins after a
     * look. Empty if a look is due now.
     *
     * @param waited whether a group waits for it, if that is known
     */
    Optional<CachedFencePlan> evaluate(String name, Optional<Boolean> waited) {
        return waited.isEmpty()
                ? Optional.empty()
                : watched.get().nodeFence(name).filter(f -> f.getSpec() != null)
                        .filter(this::lately)
                        .flatMap(f -> glance(f, waited.get()));
    }

    /** Not after a jump of the clock either. The first time is as good as a look. */
    private boolean lately(NodeFence fence) {
        var now = clock.instant();
        var last = onLiveRead.computeIfAbsent(fence.getMetadata().getName(), _ -> now);
        return !last.isAfter(now) && last.plus(Fences.undecided(fence) ? UNDECIDED : DECIDED).isAfter(now);
    }

    private Optional<CachedFencePlan> glance(NodeFence fence, boolean waited) {
        var node = watched.get().node(fence.getSpec().node());
        var told = told();
        var methods = Fences.selecting(node, told.methods(), List.of(fence));
        var seen = reading.heard(told.fences(), fence, node, methods, waited);
        if (seen.open().isPresent()) {
            seen = seen.with(actor.answer(fence, told.methods(), seen.open().get(), node));
            if (!AT_IT.contains(seen.answer().kind())) {
                return Optional.empty();
            }
        }
        var plan = FencePlanner.plan(seen);
        var renewal = seen.attested().map(Word::renewal);
        var written = FenceView.of(plan, fence, renewal, clock.instant()).equals(fence.getStatus());
        // Whether a node that is not silent yet falls silent, only its Lease shows.
        var unclear = plan.verdict().isEmpty() && seen.node() != Presence.SILENT && !seen.urgent();
        return unclear || seen.over() || !written && (plan.verdict().isPresent() || seen.open().isPresent())
                || reading.taint(seen, plan, node, methods) != FenceTaint.NOTHING
                        ? Optional.empty()
                        : Optional.of(new CachedFencePlan(fence, plan, renewal));
    }
}
