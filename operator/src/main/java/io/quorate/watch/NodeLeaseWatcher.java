package io.quorate.watch;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.quorate.observe.heartbeat.Heartbeats;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Feeds the renewals of node Leases into {@link Heartbeats}, and reports each node whose heartbeats start, stop or resume.
 * An ordinary renewal is not reported, so that it causes no reconciliation.
 */
public final class NodeLeaseWatcher {

    static final String NAMESPACE = "kube-node-lease";
    /** How often {@link #checkForMissedHeartbeats} is to be called. */
    static final Duration CHECK_INTERVAL = Duration.ofMillis(250);

    private final Heartbeats heartbeats;
    private final Consumer<String> onChange;

    /** @param onChange receives the name of a node whose heartbeat state has changed */
    public NodeLeaseWatcher(Heartbeats heartbeats, Consumer<String> onChange) {
        this.heartbeats = heartbeats;
        this.onChange = onChange;
    }

    public void onLease(CacheEvent<Lease> event) {
        var node = event.latest().getMetadata().getName();
        if (event.after().isEmpty()) {
            // Nothing is timed for this node until a reconciliation has read that its Lease is missing.
            heartbeats.onDeleted(node);
            onChange.accept(node);
        } else if (heartbeats.onWatchEvent(event.latest())) {
            onChange.accept(node);
        }
    }

    /** Reports the nodes that have timed out or recovered since the last call. A missed renewal produces no event. */
    public void checkForMissedHeartbeats() {
        heartbeats.pollChanges().forEach(onChange);
    }
}
