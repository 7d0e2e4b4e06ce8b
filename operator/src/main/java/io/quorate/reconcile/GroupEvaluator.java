package io.quorate.reconcile;

import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.Timer;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.core.Plan;
import io.quorate.core.Planner;
import io.quorate.core.report.Report;
import io.quorate.core.step.Change;
import io.quorate.core.step.Step;
import io.quorate.observe.Observation;
import io.quorate.observe.Observer;
import io.quorate.port.cache.CachingApi;
import io.quorate.port.cache.ReconcileCache;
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
 * Looks at groups, and decides. A group that rests gets a glance first, at what the watches have told: mostly nothing is to
 * be done or told, and it costs no request. Whatever is done or told follows from a look, which asks the API server.
 */
public final class GroupEvaluator {

    /** The longest time without a look at what nobody watches; the framework's interval. */
    static final Duration MOST = Duration.ofMinutes(5);
    private static final Duration PASSING = Duration.ofSeconds(1);
    /** A kubelet renews its Lease each 10 s; where much begins at once, one or two come late. */
    private static final Duration HEARD = Duration.ofSeconds(30);
    private static final Timer PLAN = Timer.builder("quorate.plan").description("What it takes to decide")
            .register(Metrics.globalRegistry);

    private final CachingApi api;
    private final Observer observer;
    private final Reporter reporter;
    private final LongSupplier nanoTime;
    private final Supplier<Duration> sighted;
    private final Semaphore turns;
    private final Map<String, Group> groups = new ConcurrentHashMap<>();

    /**
     * What was seen of a group, and what follows from it.
     *
     * @param glanced whether it rests on what the watches have told
     * @param asked whether it rests on nothing that a watch has told, not even of fences
     */
    public record Decision(Observation seen, Plan plan, boolean glanced, boolean asked) {}

    /** What is known of one group. */
    private static final class Group {
        private final ReconcileCache answers;
        /** When it is to be looked at again though nothing has been heard of it. */
        private long due;
        /** Whether it waits for something: that is looked for, as a watch may have fallen silent. */
        private boolean waits;
        /** When something was done for it last. */
        private OptionalLong stepped = OptionalLong.empty();
        /** Whether only the framework's interval brings the next look. */
        private boolean idle;
        /** Whether it has its turn to be looked at. */
        private boolean turn;

        private Group(ReconcileCache answers) {
            this.answers = answers;
        }
    }

    /**
     * @param nanoTime the operator's monotonic clock
     * @param sighted for how long it can hear of nodes
     * @param turns to begin with a look. Who goes on with one waits for none: of many groups that lose their node, the first
     *            are ready while the last wait
     */
    public GroupEvaluator(CachingApi api, Observer observer, Reporter reporter, LongSupplier nanoTime,
            Supplier<Duration> sighted, Semaphore turns) {
        this.turns = turns;
        this.sighted = sighted;
        this.api = api;
        this.observer = observer;
        this.reporter = reporter;
        this.nanoTime = nanoTime;
    }

    /** Does something for a group, knowing what was answered in the look that it follows from. */
    public <T> T within(String namespace, String name, Supplier<T> work) {
        var group = group(namespace, name);
        try {
            return api.within(group.answers, work);
        } finally {
            if (group.turn) {
                group.turn = false;
                turns.release();
            }
        }
    }

    /** Waits for the group's turn. */
    private void begin(Group group) {
        if (!group.turn && (turns.hasQueuedThreads() || !turns.tryAcquire())) {
            turns.acquireUninterruptibly();
            // What was asked for before is old by now.
            group.answers.glance();
        }
        group.turn = true;
    }

    private Group group(String namespace, String name) {
        return groups.computeIfAbsent(namespace + "/" + name, _ -> {
            // After a start of the operator most groups rest.
            var group = new Group(api.begin());
            group.answers.rest(false);
            group.due = nanoTime.getAsLong() + MOST.toNanos();
            return group;
        });
    }

    /** What is to be done for a group now, or that nothing is; empty if it is gone, or cannot be read. */
    public Optional<Decision> next(String namespace, String name) {
        var group = group(namespace, name);
        return api.within(group.answers, () -> {
            if (group.answers.glances()) {
                group.answers.glance();
                var overdue = group.waits && due(group);
                var glanced = overdue || api.unseen(namespace, name)
                        ? Optional.<Decision>empty()
                        : glance(group, namespace, name);
                if (glanced.isPresent()) {
                    return glanced;
                }
                if (overdue) {
                    begin(group);
                    group.answers.look();
                } else if (!api.goOn()) {
                    begin(group);
                    group.answers.lookAtNews();
                }
            } else if (group.answers.old()) {
                begin(group);
                group.answers.look();
            }
            var decided = decide(namespace, name);
            if (decided.isEmpty()) {
                forget(namespace, name);
            }
            decided.filter(d -> d.plan().steps().isEmpty()).ifPresent(d -> {
                group.answers.rest(!ready(d.plan()));
                rest(group, d.plan(), nanoTime.getAsLong() + MOST.toNanos());
            });
            return decided;
        });
    }

    private Optional<Decision> glance(Group group, String namespace, String name) {
        var due = due(group);
        if (due) {
            group.answers.forget(group.idle ? MOST : Duration.ZERO);
        }
        var decided = decide(namespace, name).filter(this::harmless);
        decided.ifPresent(d -> rest(group, d.plan(), due ? nanoTime.getAsLong() + MOST.toNanos() : group.due));
        return decided;
    }

    /**
     * Whether it may follow from a glance: that a pod has become ready, and what is told of the group. Both are written only if
     * nobody else has written since.
     */
    private boolean harmless(Decision decision) {
        var plan = decision.plan();
        return !plan.released()
                && plan.steps().stream().allMatch(s -> s instanceof Step.WriteRecord w && w.change() == Change.Started)
                && (plan.report().condition("Suspended").answer() != Report.Answer.TRUE
                        || reporter.told(plan.report(), decision.seen()));
    }

    private boolean due(Group group) {
        return nanoTime.getAsLong() - group.due >= 0;
    }

    private Optional<Decision> decide(String namespace, String name) {
        return observer.observe(namespace, name)
                .map(seen -> new Decision(seen, PLAN.record(() -> Planner.plan(seen.state())),
                        api.glances(), api.asks()));
    }

    /** @param latest time of the next look: what is heard meanwhile must not put it off for ever */
    private void rest(Group group, Plan plan, long latest) {
        var asked = nanoTime.getAsLong() + plan.lookAgain().orElse(MOST).toNanos();
        group.due = asked - latest < 0 ? asked : latest;
        group.idle = plan.lookAgain().isEmpty();
        group.waits = plan.lookAgain().isPresent() && !ready(plan);
    }

    private static boolean ready(Plan plan) {
        return plan.report().condition("Ready").answer() == Report.Answer.TRUE;
    }

    /** Whether the next decision follows from a look that is still to begin. */
    public boolean anew(String namespace, String name) {
        var answers = group(namespace, name).answers;
        return answers.glances() || answers.old();
    }

    /**
     * A step did not fit any more: the world has moved on, and a look follows. Where groups race for one node's record, only
     * that is read again.
     */
    public void overtaken(String namespace, String name, Step step) {
        if (!(step instanceof Step.WriteNodeRecord)) {
            group(namespace, name).answers.look();
        }
    }

    /** Something was done for a group. */
    public void stepped(ResourceGroup group) {
        var meta = group.getMetadata();
        group(meta.getNamespace(), meta.getName()).stepped = OptionalLong.of(nanoTime.getAsLong());
    }

    /**
     * Whether how it stands is likely to pass, and is told to nobody: something was done just now, or not all nodes have been
     * heard of yet. That a group is not ready any more is told at once. Returns when to look again.
     */
    public Optional<Duration> passing(Decision decision) {
        var group = decision.seen().group();
        var blind = HEARD.minus(sighted.get());
        if (blind.isPositive() && ready(decision.plan()) == Reporter.saysReady(group)
                && decision.seen().state().declared().nodes().stream()
                        .anyMatch(n -> decision.seen().state().standing(n).unseen())) {
            return Optional.of(blind);
        }
        var meta = group.getMetadata();
        var stepped = group(meta.getNamespace(), meta.getName()).stepped;
        return stepped.isEmpty() || ready(decision.plan()) || Reporter.saysReady(group)
                ? Optional.empty()
                : Optional.of(PASSING.minusNanos(nanoTime.getAsLong() - stepped.getAsLong()))
                        .filter(Duration::isPositive);
    }

    /** The group is gone. */
    public void forget(String namespace, String name) {
        groups.remove(namespace + "/" + name);
    }
}
