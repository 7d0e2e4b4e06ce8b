package io.quorate.watch;

import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.quorate.core.state.LivenessTiming;
import io.quorate.observe.heartbeat.Heartbeats;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the API server with a list of one Lease. A node's missed heartbeats count only while the operator itself can reach
 * the API server, and the list's resourceVersion dates the renewals. While most nodes seem late, it also lists all Leases.
 */
final class ApiServerProbe {

    private static final Logger LOG = LoggerFactory.getLogger(ApiServerProbe.class);
    private static final ListOptions ONE_ITEM = new ListOptionsBuilder().withLimit(1L).build();

    private final KubernetesClient client;
    private final Heartbeats heartbeats;
    private final ScheduledExecutorService scheduler;
    private final AtomicBoolean reachable = new AtomicBoolean(true);
    private volatile Optional<Long> lastAttemptNanos = Optional.empty();

    ApiServerProbe(KubernetesClient client, Heartbeats heartbeats, ScheduledExecutorService scheduler) {
        this.client = client;
        this.heartbeats = heartbeats;
        this.scheduler = scheduler;
    }

    /** Polls until the scheduler is shut down. */
    void start() {
        new OverlappingPoll(LivenessTiming.PROBE_INTERVAL, this::probe).start(scheduler);
    }

    private boolean probe() {
        var sentAt = heartbeats.now();
        lastAttemptNanos = Optional.of(System.nanoTime());
        try {
            var leases = client.leases().inNamespace(NodeLeaseWatcher.NAMESPACE);
            heartbeats.onProbe(sentAt, Long.parseLong(leases.list(ONE_ITEM).getMetadata().getResourceVersion()));
            if (heartbeats.beginList()) {
                heartbeats.onList(leases.list().getItems(), sentAt);
            }
            reachable.set(true);
            return true;
        } catch (KubernetesClientException e) {
            if (reachable.getAndSet(false) && !scheduler.isShutdown()) {
                LOG.warn("Cannot reach the API server; retrying: {}", e.getMessage());
            }
            return false;
        }
    }

    /** The time since the last request was sent, whether or not it succeeded; zero before the first one. */
    Duration sinceLastAttempt() {
        return lastAttemptNanos.map(t -> Duration.ofNanos(System.nanoTime() - t)).orElse(Duration.ZERO);
    }
}
