package io.quorate;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.quorate.watch.OverlappingPoll;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the leader election Lease on a standby replica, and clears its holder when the holder has stopped renewing it, so that a replica
 * can acquire it immediately. The SDK's elector compares the holder's renew time with its own clock instead, so clock skew between two
 * nodes would delay the takeover.
 */
final class LeaderLeaseMonitor implements AutoCloseable {

    /** How often the leader renews the Lease, and how often a standby polls it. */
    static final Duration INTERVAL = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(LeaderLeaseMonitor.class);
    /** The holder counts as dead after this many consecutive polls found the Lease unchanged. Failed polls do not count. */
    private static final int MAX_UNCHANGED_POLLS = 4;

    private final Resource<Lease> lease;
    private final String identity;
    private final ScheduledExecutorService poller = Executors
            .newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("leader-lease").factory());
    private final Staleness staleness = new Staleness(System.nanoTime());

    /** Counts the polls that found the Lease unchanged. Polls that overlap count once, because they may have waited for the same stall. */
    static final class Staleness {
        private String resourceVersion = "";
        private long lastAnsweredAt;
        private int unchangedPolls;

        Staleness(long nanoTime) { lastAnsweredAt = nanoTime; }

        /** Returns whether this poll shows that the holder has stopped renewing. */
        synchronized boolean record(String found, long sentAt, long answeredAt) {
            if (sentAt - lastAnsweredAt < 0) {
                return false;
            }
            unchangedPolls = found.equals(resourceVersion) ? unchangedPolls + 1 : 0;
            resourceVersion = found;
            lastAnsweredAt = answeredAt;
            return unchangedPolls >= MAX_UNCHANGED_POLLS;
        }
    }

    /** @param identity the holder identity that this replica writes to the Lease when it is the leader */
    LeaderLeaseMonitor(KubernetesClient client, String namespace, String name, String identity) {
        lease = client.leases().inNamespace(namespace).withName(name);
        this.identity = identity;
    }

    /** Polls in the background until this monitor is closed or this replica holds the Lease. */
    void start() {
        new OverlappingPoll(INTERVAL, this::poll).start(poller);
    }

    private boolean poll() {
        var sentAt = System.nanoTime();
        try {
            check(lease.get(), sentAt);
            return true;
        } catch (KubernetesClientException e) {
            LOG.debug("Cannot check the leader Lease; retrying: {}", e.toString());
            return false;
        }
    }

    private void check(Lease current, long sentAt) {
        if (poller.isShutdown() || current == null || holder(current).isEmpty()) {
            return;
        }
        if (holder(current).equals(Optional.of(identity))) {
            poller.shutdown();
            return;
        }
        if (staleness.record(current.getMetadata().getResourceVersion(), sentAt, System.nanoTime())) {
            LOG.info("The leader {} has stopped renewing its Lease; releasing the Lease for a new election",
                    holder(current).orElseThrow());
            clearHolder(current);
        }
    }

    /**
     * Releases the Lease if this replica holds it, so that another replica can take over immediately. The SDK's elector also tries to, but
     * its patch leaves the holder unchanged.
     */
    void release() {
        try {
            Optional.ofNullable(lease.get()).filter(l -> holder(l).equals(Optional.of(identity)))
                    .ifPresent(this::clearHolder);
        } catch (KubernetesClientException e) {
            LOG.info("Cannot release the leader Lease; another replica takes over when it expires: {}", e.getMessage());
        }
    }

    private static Optional<String> holder(Lease lease) {
        return Optional.ofNullable(lease.getSpec()).map(LeaseSpec::getHolderIdentity).filter(h -> !h.isEmpty());
    }

    /** The patch carries the resource version, so it fails with a conflict if the Lease has changed since it was read. */
    private void clearHolder(Lease held) {
        lease.patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\": {\"resourceVersion\": \""
                + held.getMetadata().getResourceVersion() + "\"}, \"spec\": {\"holderIdentity\": null}}");
    }

    @Override
    public void close() { poller.shutdownNow(); }
}
