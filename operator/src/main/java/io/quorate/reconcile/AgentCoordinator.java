package io.quorate.reconcile;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Metrics;
import io.quorate.agents.AgentRegistry;
import io.quorate.agents.AgentSyncHandler;
import io.quorate.agents.LossyGroup;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.core.spec.Declaration;
import io.quorate.port.ApiException;
import io.quorate.port.client.KubernetesApi;
import io.quorate.port.objects.AgentCsiDriver;
import io.quorate.report.Events;
import io.quorate.watch.EventSources;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects the agents' endpoint to the reconcilers and the API server while this replica is the leader. */
public final class AgentCoordinator implements AgentSyncHandler.Leader {

    private static final Logger LOG = LoggerFactory.getLogger(AgentCoordinator.class);

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

    private final AgentRegistry registry;
    private final EventSources eventSources;
    private final KubernetesApi api;
    private final Events events;
    private final AtomicBoolean annotationPending = new AtomicBoolean(true);
    private final AtomicLong lastAttempt = new AtomicLong(System.nanoTime() - RETRY_INTERVAL.toNanos() - 1);

    public AgentCoordinator(AgentRegistry registry, EventSources eventSources, KubernetesApi api, Events events) {
        this.events = events;
        this.registry = registry;
        this.eventSources = eventSources;
        this.api = api;
        registry.onOutdatedPlan(this::enqueue);
    }

    @Override
    public AgentRegistry registry() { return registry; }

    /**
     * Annotates the chart's CSIDriver to record that agents are running, which makes admission add the agent's volume
     * to new pods. This is repeated whenever an agent starts, because the CSIDriver may have been reinstalled too.
     */
    @Override
    public void onAgentSync(boolean agentStarted) {
        if (agentStarted) {
            annotationPending.set(true);
        }
        var now = System.nanoTime();
        var previousAttempt = lastAttempt.get();
        if (annotationPending.get() && now - previousAttempt > RETRY_INTERVAL.toNanos()
                && lastAttempt.compareAndSet(previousAttempt, now)) {
            annotationPending.set(false);
            try {
                AgentCsiDriver.enable(api);
            } catch (ApiException e) {
                annotationPending.set(true);
                LOG.warn(
                        "Cannot annotate the CSIDriver quorate.io; new pods may run without votes until a retry at a later agent sync succeeds: {}",
                        e.getMessage());
            }
        }
    }

    /** The informer cache may be stale, so a group that is missing from it is confirmed with a live read. */
    @Override
    public boolean isDeleted(String name, String uid) {
        var path = name.split("/", -1);
        try {
            return path.length == 2 && !hasUid(eventSources.cache().group(path[0], path[1]), uid)
                    && !hasUid(api.group(path[0], path[1]), uid);
        } catch (ApiException e) {
            LOG.debug("Cannot check whether group {} was deleted; its agents keep their state until a later sync: {}",
                    name, e.getMessage());
            return false;
        }
    }

    private static boolean hasUid(Optional<ResourceGroup> group, String uid) {
        return group.filter(g -> uid.equals(g.getMetadata().getUid())).isPresent();
    }

    @Override
    public void enqueue(Declaration group) { eventSources.enqueue(group.namespace(), group.name()); }

    @Override
    public void onAgentAvailable(String node) { eventSources.onCandidate(node); }

    /** Starts to check for agents that have stopped syncing. */
    public void start() {
        eventSources.repeat(() -> registry.pollTimeouts().forEach(this::enqueue), Duration.ofSeconds(1));
    }

    @Override
    public void onPacketLoss(LossyGroup lossy) {
        eventSources.cache().group(lossy.group().namespace(), lossy.group().name())
                .ifPresent(object -> events.tell(object, true, "PacketLoss", lossy.message()));
    }

    @Override
    public void onFreeze(Declaration group, String node) {
        Counter.builder("quorate.group.freezes")
                .description("Number of times that the pods of a group were frozen and resumed on the same node.")
                .tags("namespace", group.namespace(), "group", group.name()).register(Metrics.globalRegistry)
                .increment();
        eventSources.cache().group(group.namespace(), group.name()).ifPresent(object -> events.tell(object, true,
                "InstanceFrozen",
                "The group's pods on " + node
                        + " were frozen because the node had lost its votes, and have resumed. If this recurs, check"
                        + " the node's network and CPU load, or raise the chart value agent.hold."));
    }
}
