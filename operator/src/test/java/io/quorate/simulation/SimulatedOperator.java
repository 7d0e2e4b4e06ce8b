package io.quorate.simulation;

import io.quorate.act.Actor;
import io.quorate.act.FenceActor;
import io.quorate.agents.AgentRegistry;
import io.quorate.agents.AgentSyncHandler;
import io.quorate.core.report.Report;
import io.quorate.core.state.Agents;
import io.quorate.core.state.LivenessTiming;
import io.quorate.core.step.FailedSteps;
import io.quorate.core.step.Step;
import io.quorate.observe.DrainCheck;
import io.quorate.observe.Observer;
import io.quorate.observe.heartbeat.Heartbeats;
import io.quorate.observe.node.BrakeReading;
import io.quorate.observe.node.FenceReading;
import io.quorate.observe.policy.Declarations;
import io.quorate.observe.workload.SharedVolumes;
import io.quorate.port.ApiException;
import io.quorate.port.cache.SharedReads;
import io.quorate.reconcile.Evaluation;
import io.quorate.reconcile.GroupLoop;
import io.quorate.reconcile.NodeFenceReconciler;
import io.quorate.reconcile.Progress;
import io.quorate.reconcile.Reconciliation;
import io.quorate.record.GroupRecords;
import io.quorate.record.NodeRecords;
import io.quorate.report.Events;
import io.quorate.report.Reporter;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One operator process, made of the product's classes, from its start until it is killed. This class takes the place of the operator SDK:
 * it begins reconciliations, advances them when the schedule says so, and requeues the groups.
 */
final class SimulatedOperator {

    static final Duration DOWN_AFTER = Duration.ofSeconds(20);
    /** The first retry interval of {@code GroupReconciler}. */
    private static final Duration RETRY = Duration.ofMillis(500);

    /** The thread that reconciles one group. */
    private static final class Worker {
        /** Whether an advance is waiting for a request, during which other events happen. */
        boolean busy;
        /** Null between two reconciliations. */
        Reconciliation reconciliation;
        Look look;
        Evaluation latest;
    }

    /**
     * What it knows of a node's Lease.
     *
     * @param renewedAt true time of the renewal that it read last
     * @param late how old that was then
     */
    private record Reading(long renewedAt, long late) {}

    private static final long LATE = (long) (LivenessTiming.MAX_GAP.toMillis() * 1.01);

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
    private final NodeFenceReconciler fences;
    private final GroupLoop loop;
    private final Optional<AgentRegistry> book;
    private final Set<String> busyFences = new HashSet<>();
    private final Map<String, Worker> workers = new HashMap<>();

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
        var actor = new Actor(connection, groupRecords, nodeRecords, World.SYSTEM, clock, agents);
        var events = new Events(connection, clock, Runnable::run);
        var reporter = new Reporter(connection, clock, events,
                group -> Optional.of(DrainCheck.REACHABLE).filter(_ -> Declarations.blocksDrain(group)));
        fences = new NodeFenceReconciler(connection, new FenceReading(connection, clock, heartbeats, DOWN_AFTER,
                new BrakeReading(100, List::of)),
                new FenceActor(connection, World.SYSTEM, heartbeats::overdue), events, clock, World.SYSTEM,
                () -> informers);
        loop = new GroupLoop(reads, observer, actor, reporter, events, fences, book, heartbeats,
                Integer.MAX_VALUE);
    }

    private SharedReads reads() { return reads; }

    /** What tells agents of groups. */
    AgentSyncHandler.Leader agents() {
        return new SimulatedLeader(world, book.orElseThrow(), queue, informers);
    }

    /** Returns the report of the group's latest plan, or null if there was none. */
    Report report(String group) {
        var latest = worker(group).latest;
        return latest == null ? null : latest.plan().report();
    }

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

    private Worker worker(String group) { return workers.computeIfAbsent(group, _ -> new Worker()); }

    /** Advances the group's reconciliation once, and begins one if there is none. Returns whether work is left, or a retry. */
    boolean advance(String group) {
        var worker = worker(group);
        if (killed || worker.busy || !world.server.groups.containsKey(group)) {
            return false;
        }
        if (worker.reconciliation == null) {
            queue.remove(group);
            worker.reconciliation = loop.begin(world.server.groups.get(group));
        }
        if (!worker.reconciliation.reusesReads()) {
            worker.look = world.look(this, group);
        }
        informers.capture();
        var before = connection.look;
        connection.look = worker.look;
        worker.busy = true;
        try {
            return onProgress(group, worker, worker.reconciliation.advance());
        } catch (ApiException e) {
            world.tell(() -> name + ": " + group + ": " + e.getMessage());
            end(group, Optional.of(RETRY));
            return true;
        } catch (Connection.Killed e) {
            return false;
        } finally {
            worker.busy = false;
            connection.look = before;
        }
    }

    private boolean onProgress(String group, Worker worker, Progress progress) {
        switch (progress) {
            case Progress.Planned(var evaluation, var skipped) -> {
                worker.latest = evaluation;
                var skips = !skipped.equals(FailedSteps.NONE);
                if (skips) {
                    world.occurred.add(Fault.STEP_SKIPPED);
                }
                evaluation.readError().ifPresent(_ -> world.occurred.add(Fault.READ_REPLACED));
                world.suspension.judge(evaluation.plan(), evaluation.observation(), worker.look, skips);
            }
            case Progress.Stepped(var step, var applied) -> world.tell(() -> name
                    + (applied ? " does " : " is refused ") + words(step) + " for " + group + ": " + step.reason());
            case Progress.Done done -> {
                end(group, done.requeueAfter());
                if (done.outcome() == Progress.Outcome.RELEASED) {
                    world.groups.released(worker.latest.observation().group());
                }
                return done.outcome() == Progress.Outcome.UNFINISHED;
            }
        }
        return true;
    }

    private void end(String group, Optional<Duration> requeueAfter) {
        worker(group).reconciliation = null;
        queue.schedule(group, requeueAfter, WorkQueue.GROUP_RESYNC);
    }

    boolean isReconciling(String group) { return worker(group).reconciliation != null; }

    /** Runs one reconciliation to its end. */
    void reconcile(String group) {
        while (advance(group) && isReconciling(group)) {
            // Nothing happens between two advances.
        }
    }

    /** Plans a group as the periodic reconciliation does, with all unwatched objects read again. Writes the status, but applies no step. */
    void resync(String group) {
        loop.forget(world.server.groups.get(group));
        if (advance(group) && !hasPendingSteps(group)) {
            advance(group);
        }
    }

    boolean hasPendingSteps(String group) { return !pending(group).isEmpty(); }

    /** Returns the steps of the group's latest plan. */
    List<Step> pending(String group) {
        return worker(group).latest.plan().steps();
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
