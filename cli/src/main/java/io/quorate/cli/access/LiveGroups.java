package io.quorate.cli.access;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.cli.model.ClusterView;
import io.quorate.cli.model.OperatorView;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Keeps a {@link ClusterView} up to date, by a watch of the groups and by polling the operator's Lease. */
public final class LiveGroups implements AutoCloseable {

    private static final Duration LEASE_INTERVAL = Duration.ofSeconds(5);
    private static final Duration MAX_SILENCE = LEASE_INTERVAL.multipliedBy(3);

    private final SharedIndexInformer<ResourceGroup> informer;
    private final ScheduledExecutorService poller = Executors
            .newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());
    private volatile OperatorView operator;
    private volatile long answeredAt = System.nanoTime();

    public LiveGroups(KubernetesClient client, Namespaces scope, LeaderLease lease) {
        operator = lease.read(client);
        informer = scope.groups(client).runnableInformer(0);
        // Errors end the command only while it starts. Afterwards the view says that it is stale.
        informer.exceptionHandler((started, _) -> started).run();
        var _ = poller.scheduleWithFixedDelay(() -> poll(client, lease), LEASE_INTERVAL.toSeconds(),
                LEASE_INTERVAL.toSeconds(), TimeUnit.SECONDS);
    }

    private void poll(KubernetesClient client, LeaderLease lease) {
        try {
            operator = lease.read(client);
            answeredAt = System.nanoTime();
        } catch (KubernetesClientException _) {
            operator = OperatorView.unreachable();
        }
    }

    public ClusterView current() {
        var connected = informer.isWatching() && System.nanoTime() - answeredAt < MAX_SILENCE.toNanos();
        return ClusterView.of(connected ? operator : OperatorView.unreachable(), informer.getStore().list());
    }

    @Override
    public void close() {
        poller.shutdownNow();
        informer.close();
    }
}
