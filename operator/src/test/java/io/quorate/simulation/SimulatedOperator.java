package io.quorate.simulation;

import io.quorate.act.Actor;
import io.quorate.act.FenceActor;
import io.quorate.agents.AgentRegistry;
import io.quorate.agents.AgentSyncHandler;
import io.quorate.core.report.Report;
import io.quorate.core.state.Agents;
import io.quorate.core.state.Recorded;
import io.quorate.core.step.FailedSteps;
import io.quorate.core.step.Step;
import io.quorate.observe.Observation;
import io.quorate.observe.Observer;
import io.quorate.observe.OptionalReads;
import io.quorate.observe.heartbeat.Heartbeats;
import io.quorate.observe.node.BrakeReading;
import io.quorate.observe.node.FenceReading;
import io.quorate.observe.workload.SharedVolumes;
import io.quorate.port.ApiException;
import io.quorate.port.cache.CachingApi;
import io.quorate.port.cache.ReadMode;
import io.quorate.port.cache.SharedReads;
import io.quorate.reconcile.GroupEvaluator;
import io.quorate.reconcile.GroupLoop;
import io.quorate.reconcile.NodeFenceReconciler;
import io.quorate.reconcile.ReconcileFailures;
import io.quorate.record.GroupRecords;
import io.quorate.record.NodeRecords;
import io.quorate.report.Events;
import io.quorate.report.Reporter;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;

/**
 * One operator's process, made of the real parts: from its start until it is killed. What it has in memory dies with
 * it. Each group is looked after by itself, one thing at a time, as {@code GroupReconciler} does.
 */
final class SimulatedOperator {

    static final Duration DOWN_AFTER = Duration.ofSeconds(20);
    /** As {@code GroupReconciler} looks at a group that is being deleted. */
    private static final Duration CLEANUP = Duration.ofSeconds(15);

    /** Where it stands with one group. */
    private static final class Work {
        boolean busy;
        Look look;
        Observation seen;
        private CachingApi api;
        Report report;
        final Deque<Step> pending = new ArrayDeque<>();
        /** Unlike {@code GroupLoop}, the simulation works around errors from the first one on, so that this happens often. */
        boolean failing;
        FailedSteps skipped = FailedSteps.NONE;
    }

    /**
     * What it knows of a node's Lease.
     *
     * @param renewedAt true time of the renewal that it read last
     * @param late how old that was then
     */
    private record Reading(long renewedAt, long late) {}

    private static final long LATE = (long) (Heartbeats.LATE.toMillis() * 1.01);

    final String name;
    final OperatorClock clock;
    final Heartbeats heartbeats;
    final WorkQueue queue;
    final SimulatedInformers informers;
    /** By node, when it was told last of a Lease that was truly silent when it asked for it. */
    final Map<String, Long> foundSilent = new HashMap<>();
    private final Map<String, Reading> readings = new HashMap<>();
    boolean killed;
    private final World world;
    private final Connection connection;
    private final SharedReads reads;
    private final GroupEvaluator looks;
    private final Actor actor;
    private final Reporter reporter;
    private final NodeFenceReconciler fences;
    private final GroupLoop loop;
    private final Optional<AgentRegistry> book;
    private final Set<String> busyFences = new HashSet<>();
    private final Map<String, Work> work = new HashMap<>();

    SimulatedOperator(String name, World world, OperatorClock clock, Connection.Fate fate) {
        this.name = name;
        this.world = world;
        this.clock = clock;
        heartbeats = new Heartbeats(clock::nanoTime, DOWN_AFTER, Duration.ofSeconds(60));
        queue = new WorkQueue(world);
        informers = new SimulatedInformers(world, heartbeats, queue, this::reads);
        connection = new Connection(world.server, fate);
        book = world.agents.newRegistry(() -> Duration.ofNanos(clock.nanoTime()));
        var agents = book.<Agents>map(b -> new RemovableAgents(world.agents, b)).orElse(Agents.NONE);
        reads = new SharedReads(connection, () -> informers, clock::nanoTime);
        var groupRecords = new GroupRecords(connection, clock);
        var nodeRecords = new NodeRecords(connection, World.SYSTEM);
        var observer = new Observer(connection, clock, heartbeats, groupRecords, nodeRecords, Set.of(Shapes.KUBELET),
                DOWN_AFTER, informers::hasRelocations, informers::remediation, agents, SharedVolumes.DEFAULT);
        actor = new Actor(connection, groupRecords, nodeRecords, World.SYSTEM, clock, agents);
        var events = new Events(connection, clock);
        reporter = new Reporter(connection, clock, events);
        looks = new GroupEvaluator(reads, observer, reporter, clock::nanoTime, heartbeats::sighted,
                new Semaphore(Integer.MAX_VALUE));
        fences = new NodeFenceReconciler(connection, new FenceReading(connection, clock, heartbeats, DOWN_AFTER,
                new BrakeReading(100, List::of)),
                new FenceActor(connection, World.SYSTEM, heartbeats::silent), events, clock, World.SYSTEM,
                () -> informers);
        loop = new GroupLoop(looks, actor, reporter, events, fences, book, new ReconcileFailures(clock::nanoTime));
    }

    private SharedReads reads() { return reads; }

    /** What tells agents of groups. */
    AgentSyncHandler.Leader agents() {
        return new SimulatedLeader(world, book.orElseThrow(), queue, informers);
    }

    /** What it said of the group last. */
    Report report(String group) { return work(group).report; }

    /** It reads a node's Lease, or is told of it. An answer that another one has overtaken says nothing. */
    void read(String node, long renewedAt, long now) {
        var before = readings.get(node);
        if (before != null && renewedAt < before.renewedAt()) {
            return;
        }
        if (before == null || before.renewedAt() != renewedAt) {
            readings.put(node, new Reading(renewedAt, now - renewedAt));
        }
    }

    /**
     * By node, how late it may have learned of the last renewal, in milliseconds; and how much more it gives one that renews less
     * often.
     */
    Map<String, Long> lateness() {
        var late = new HashMap<String, Long>();
        readings.forEach((node, reading) -> late.put(node,
                Math.min(LATE, reading.late()) + heartbeats.of(node).slack().toMillis()));
        return late;
    }

    private Work work(String group) { return work.computeIfAbsent(group, g -> new Work()); }

    /** Forgets what it was about to do; everything is decided again. */
    void rest() {
        work.values().forEach(w -> w.pending.clear());
    }

    /** One thing for one group: a look, or the next step of what was decided on. Returns whether there may be more. */
    boolean goOn(String group) {
        var w = work(group);
        if (killed || w.busy) {
            return false;
        }
        var before = connection.look;
        w.busy = true;
        try {
            if (w.look == null || w.pending.isEmpty() && !looks.isInLivePass(World.NAMESPACE, group)) {
                w.look = world.look(this, group);
            }
            connection.look = w.look;
            return looks.reconcile(World.NAMESPACE, group, () -> w.pending.isEmpty() ? look(w, group) : act(w, group));
        } catch (ApiException e) {
            world.tell(() -> name + ": " + group + ": " + e.getMessage());
            w.failing = true;
            w.pending.clear();
            looks.discardUnfinishedPass(World.NAMESPACE, group);
            queue.add(group);
            return true;
        } catch (Connection.Killed e) {
            return false;
        } finally {
            w.busy = false;
            connection.look = before;
        }
    }

    /** Plans a group as the periodic reconciliation does: from the caches, and with all unwatched objects read again. */
    void resync(String group) {
        looks.forget(World.NAMESPACE, group);
        goOn(group);
    }

    boolean hasPendingSteps(String group) { return !work(group).pending.isEmpty(); }

    /** What it is about to do for a group, for people. */
    String pending(String group) {
        return work(group).pending.toString();
    }

    /** One look at a fence, after which it does what it has written down. */
    void fence(String name) {
        if (killed || !busyFences.add(name)) {
            return;
        }
        var before = connection.look;
        connection.look = world.look(this, "");
        try {
            queue.remove(name);
            queue.schedule(name, fences.look(name), WorkQueue.FENCE_RESYNC);
        } catch (ApiException e) {
            queue.add(name);
            world.tell(() -> this.name + ": " + name + ": " + e.getMessage());
        } catch (Connection.Killed e) {
            world.tell(() -> this.name + " was killed over " + name);
        } finally {
            busyFences.remove(name);
            connection.look = before;
        }
    }

    private boolean look(Work w, String group) {
        queue.remove(group);
        informers.capture();
        var optional = new OptionalReads(w.failing);
        var decided = looks.evaluate(World.NAMESPACE, group, new GroupEvaluator.Tolerance(optional, w.skipped));
        if (decided.isEmpty()) {
            return false;
        }
        var plan = decided.get().plan();
        world.suspension.judge(plan, decided.get().observation(), w.look, !w.skipped.equals(FailedSteps.NONE));
        if (decided.get().observation().state().recorded() instanceof Recorded.Present(var record, var _)) {
            book.ifPresent(b -> b.updateGroup(decided.get().observation().state().declared(), record));
        }
        w.report = plan.report();
        w.api = decided.get().api();
        w.seen = decided.get().observation();
        w.pending.addAll(plan.steps());
        if (!plan.steps().isEmpty()) {
            // The real reconciler does not return before it has planned again.
            queue.add(group);
            return true;
        }
        queue.schedule(group, Groups.deleting(w.seen.group())
                ? plan.lookAgain().or(() -> Optional.of(CLEANUP))
                : plan.lookAgain(), WorkQueue.GROUP_RESYNC);
        w.failing = optional.error().isPresent() || !w.skipped.equals(FailedSteps.NONE);
        w.skipped = FailedSteps.NONE;
        if (w.failing) {
            queue.add(group);
        }
        if (plan.released()) {
            book.ifPresent(b -> b.removeGroup(w.seen.group().getMetadata().getUid()));
            world.groups.released(w.seen.group());
        } else {
            tell(plan.report(), w.seen, w.api);
        }
        fences.waits(group, plan.report().fences());
        if (!decided.get().mode().isCached()) {
            plan.report().fences().stream()
                    .filter(f -> decided.get().mode() == ReadMode.LIVE || informers.nodeFence(f).isPresent())
                    .forEach(this::fence);
        }
        return false;
    }

    /** As the reconciler does: a status outrun is written anew after the next look. */
    private void tell(Report report, Observation seen, CachingApi api) {
        try {
            reporter.using(api).tell(report, seen);
        } catch (ApiException e) {
            if (e.code() != 409 && e.code() != 404) {
                throw e;
            }
            queue.add(seen.group().getMetadata().getName());
        }
    }

    private boolean act(Work w, String group) {
        var step = w.pending.removeFirst();
        var taken = take(w, step);
        world.tell(() -> name + (taken ? " does " : " is refused ") + words(step) + " for " + w.look.group() + ": "
                + step.reason());
        if (!taken) {
            w.pending.clear();
            looks.onConflict(World.NAMESPACE, group, step);
        }
        return true;
    }

    private boolean take(Work w, Step step) {
        try {
            return actor.using(w.api).take(step, w.seen);
        } catch (ApiException e) {
            w.skipped = w.skipped.with(step).orElse(FailedSteps.NONE);
            throw e;
        }
    }

    /** Reconciles a group with the operator's real loop, which nothing interrupts. An error queues the group again. */
    void reconcile(String group) {
        queue.remove(group);
        informers.capture();
        connection.look = world.look(this, group);
        try {
            var declared = world.server.groups.get(group);
            loop.run(declared).ifPresentOrElse(plan -> {
                queue.schedule(group, plan.lookAgain(), WorkQueue.GROUP_RESYNC);
                if (plan.released()) {
                    world.groups.released(declared);
                }
            }, () -> queue.add(group));
        } catch (ApiException e) {
            queue.schedule(group, Optional.of(Duration.ofSeconds(2)), WorkQueue.GROUP_RESYNC);
        }
    }

    private static String words(Step step) {
        return step.getClass().getSimpleName() + switch (step) {
            case Step.WriteRecord _,Step.LetRecordGo _ -> "";
            case Step.WriteNodeRecord s -> " " + s.next().node();
            case Step.HoldPod s -> " " + s.pod().uid();
            case Step.OpenGate s -> " " + s.pod().uid() + " to " + s.node() + " under epoch " + s.epoch();
            case Step.ShowEpoch s -> " " + s.epoch();
            case Step.StampPod s -> " " + s.pod().uid();
            case Step.DeletePod s -> " " + s.pod().uid();
            case Step.ForceDeletePod s -> " " + s.pod().uid();
            case Step.LetPodGo s -> " " + s.pod().uid();
            case Step.FailPod s -> " " + s.pod().uid();
            case Step.WakeWorkload s -> " " + s.workload().name();
            case Step.AskFence s -> " " + s.node();
            case Step.AskSeal s -> " of epoch " + s.licence().epoch();
        };
    }
}
