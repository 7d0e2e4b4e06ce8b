package io.quorate;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Who leads, while somebody does: a holder that is gone is struck out, and then another can lead at once. By itself the SDK waits until
 * the time that the holder has noted lies long enough before its own: the later, the more the clocks of two nodes differ.
 */
final class LeaderLeaseMonitor implements AutoCloseable {

    /** How often a leader renews it, and each other one looks. */
    static final Duration INTERVAL = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(LeaderLeaseMonitor.class);
    /** So many looks one after the other find it as it was, and its holder is gone. Those that the API server does not answer don't count. */
    private static final int LOOKS = 7;

    private final Resource<Lease> lease;
    private final String identity;
    private final ScheduledExecutorService clock = Executors
            .newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("lead").factory());
    private String version = "";
    private int unchanged;

    /** @param identity of this operator, should it hold it */
    LeaderLeaseMonitor(KubernetesClient client, String namespace, String name, String identity) {
        lease = client.leases().inNamespace(namespace).withName(name);
        this.identity = identity;
    }

    /** Looks until it is closed, or held by this operator. */
    void watch() {
        var _ = clock.scheduleWithFixedDelay(this::look, INTERVAL.toMillis(), INTERVAL.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    private void look() {
        try {
            found(lease.get());
        } catch (RuntimeException e) {
            // Else this would have been the last look.
            LOG.debug("the Lease is not read: {}", e.toString());
        }
    }

    private void found(Lease now) {
        if (now == null || holder(now).isEmpty()) {
            return;
        }
        if (holder(now).equals(Optional.of(identity))) {
            clock.shutdown();
            return;
        }
        var same = now.getMetadata().getResourceVersion().equals(version);
        unchanged = same ? unchanged + 1 : 0;
        version = now.getMetadata().getResourceVersion();
        if (unchanged >= LOOKS) {
            LOG.info("{} leads no more: it has not renewed its Lease", holder(now).orElseThrow());
            free(now);
        }
    }

    /** Another replica can lead at once then. The SDK's elector means to do that, too, but its patch leaves the holder as it is. */
    void giveBack() {
        try {
            Optional.ofNullable(lease.get()).filter(l -> holder(l).equals(Optional.of(identity)))
                    .ifPresent(this::free);
        } catch (KubernetesClientException e) {
            LOG.info("the Lease is not given back, and runs out: {}", e.getMessage());
        }
    }

    private static Optional<String> holder(Lease lease) {
        return Optional.ofNullable(lease.getSpec()).map(LeaseSpec::getHolderIdentity).filter(h -> !h.isEmpty());
    }

    /** Unless somebody has changed it since. */
    private void free(Lease held) {
        lease.patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\": {\"resourceVersion\": \""
                + held.getMetadata().getResourceVersion() + "\"}, \"spec\": {\"holderIdentity\": null}}");
    }

    @Override
    public void close() { clock.shutdownNow(); }
}
