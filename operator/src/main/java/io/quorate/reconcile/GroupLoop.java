package io.quorate.reconcile;

import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.Timer;
import io.quorate.act.Actor;
import io.quorate.agents.AgentRegistry;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.core.step.Step;
import io.quorate.observe.Observation;
import io.quorate.observe.Observer;
import io.quorate.observe.heartbeat.Heartbeats;
import io.quorate.port.cache.SharedReads;
import io.quorate.report.Events;
import io.quorate.report.Reporter;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Begins the {@link Reconciliation}s of all groups, and holds what they share. Thread-safe for different groups. */
public final class GroupLoop {

    private static final Logger LOG = LoggerFactory.getLogger(GroupLoop.class);

    final Timer planTimer = Timer.builder("quorate.plan")
            .description("Time taken to compute one plan for a group, excluding API requests.")
            .register(Metrics.globalRegistry);
    final SharedReads reads;
    final Observer observer;
    final Actor actor;
    final Reporter reporter;
    final NodeFenceReconciler fences;
    final Optional<AgentRegistry> agents;
    final Heartbeats heartbeats;
    final LivePassPermits permits;
    final StatusWriteLimiter statusWrites;
    private final Events events;
    private final Map<String, TrackedGroup> groups = new ConcurrentHashMap<>();

    /**
     * @param heartbeats also provides the operator's monotonic clock
     * @param livePasses how many groups may begin a live pass at a time
     */
    public GroupLoop(SharedReads reads, Observer observer, Actor actor, Reporter reporter, Events events,
            NodeFenceReconciler fences, Optional<AgentRegistry> agents, Heartbeats heartbeats, int livePasses) {
        this.reads = reads;
        this.observer = observer;
        this.actor = actor;
        this.reporter = reporter;
        this.events = events;
        this.fences = fences;
        this.agents = agents;
        this.heartbeats = heartbeats;
        permits = new LivePassPermits(livePasses);
        statusWrites = new StatusWriteLimiter(heartbeats::now);
    }

    /** Reconciles a group. If this throws, the caller must retry. */
    Progress.Done run(ResourceGroup group) {
        var reconciliation = begin(group);
        while (true) {
            if (reconciliation.advance() instanceof Progress.Done done) {
                return done;
            }
        }
    }

    /** @param group the cached group. Its previous reconciliation must have ended */
    public Reconciliation begin(ResourceGroup group) {
        return new Reconciliation(this, group,
                groups.computeIfAbsent(key(group), _ -> new TrackedGroup(heartbeats::now)));
    }

    /** Returns whether a group keeps failing, or is stuck in one reconciliation. */
    public boolean isOverdue(ResourceGroup group) {
        var tracked = groups.get(key(group));
        return tracked != null && tracked.failures.isOverdue();
    }

    /** Drops the state that is kept for a group between reconciliations. */
    public void forget(ResourceGroup group) {
        groups.remove(key(group));
    }

    static String key(ResourceGroup group) {
        return group.getMetadata().getNamespace() + "/" + group.getMetadata().getName();
    }

    /** Emits an event or a log line for a step that was applied. */
    void announce(Step step, Observation seen) {
        var group = seen.group();
        switch (step) {
            case Step.WriteRecord s when s.change().told() ->
                events.tell(group, s.change().warning(), s.change().name(), s.message());
            case Step.StampPod s -> events.tell(group, false,
                    s.pod().epoch().isPresent() ? "EpochRestored" : "Adopted", s.pod().name() + " " + s.reason());
            case Step.DeletePod s when !seen.state().surroundings().nextPods().isCompletedRun(s.pod()) ->
                events.tell(group, false, "Stopping", "Deleting pod " + s.pod().name() + ": " + s.reason());
            case Step.AskFence s -> events.tell(group, true, "FenceAsked",
                    "Requested fencing of node " + s.node() + ": " + s.reason());
            case Step.DeletePod _,Step.AskSeal _,Step.WriteRecord _,Step.OpenGate _,Step.ForceDeletePod _,Step.WriteNodeRecord _,Step.ShowEpoch _,Step.HoldPod _,Step.LetPodGo _,Step.LetRecordGo _,Step.FailPod _,Step.WakeWorkload _ ->
                LOG.info("Applied step {} to group {}/{}: {}", step.getClass().getSimpleName(),
                        group.getMetadata().getNamespace(), group.getMetadata().getName(), step.reason());
        }
    }
}
