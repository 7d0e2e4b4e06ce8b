package io.quorate.reconcile;

import io.quorate.agents.AgentRegistry;
import io.quorate.agents.AgentSyncHandler;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.core.spec.Declaration;
import io.quorate.port.ApiException;
import io.quorate.port.client.KubernetesApi;
import io.quorate.port.objects.AgentCsiDriver;
import io.quorate.watch.Wakeups;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What agents and groups have to do with each other, while this operator leads. */
public final class AgentCoordinator implements AgentSyncHandler.Leader {

    private static final Logger LOG = LoggerFactory.getLogger(AgentCoordinator.class);

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

    private final AgentRegistry registry;
    private final Wakeups wakeups;
    private final KubernetesApi api;
    private final AtomicBoolean annotationPending = new AtomicBoolean(true);
    private final AtomicLong lastAttempt = new AtomicLong(System.nanoTime() - RETRY_INTERVAL.toNanos() - 1);

    public AgentCoordinator(AgentRegistry book, Wakeups wakeups, KubernetesApi api) {
        this.registry = book;
        this.wakeups = wakeups;
        this.api = api;
    }

    @Override
    public AgentRegistry registry() { return registry; }

    /** Once, and again when agents have begun anew: then the driver may be another one, too. */
    @Override
    public void onAgentSync(boolean begins) {
        if (begins) {
            annotationPending.set(true);
        }
        var now = System.nanoTime();
        var before = lastAttempt.get();
        if (annotationPending.get() && now - before > RETRY_INTERVAL.toNanos() && lastAttempt.compareAndSet(before, now)) {
            annotationPending.set(false);
            try {
                AgentCsiDriver.enable(api);
            } catch (ApiException e) {
                annotationPending.set(true);
                LOG.warn("new pods do not wait for agents yet: {}", e.getMessage());
            }
        }
    }

    /** What is listened to may be late: that nothing is there has to be asked. */
    @Override
    public boolean isDeleted(String name, String uid) {
        var path = name.split("/", -1);
        try {
            return path.length == 2 && !hasUid(wakeups.group(path[0], path[1]), uid)
                    && !hasUid(api.group(path[0], path[1]), uid);
        } catch (ApiException e) {
            LOG.debug("is {} gone? {}", name, e.getMessage());
            return false;
        }
    }

    private static boolean hasUid(Optional<ResourceGroup> group, String uid) {
        return group.filter(g -> uid.equals(g.getMetadata().getUid())).isPresent();
    }

    @Override
    public void enqueue(Declaration group) { wakeups.look(group.namespace(), group.name()); }
}
