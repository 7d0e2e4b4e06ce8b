package io.quorate.agent.watchdog;

import io.quorate.agent.host.Host;
import io.quorate.wire.Watch;
import io.quorate.wire.WatchStatus;
import java.util.Optional;

/**
 * A pod's watch together with the guard's answer.
 *
 * @param watch the last one that could be read; empty if none could
 */
record WatchedPod(String uid, Optional<Watch> watch, WatchStatus status) {

    boolean isValid(Host host) {
        return watch.filter(w -> w.permit().isValid(host.bootId(), host.uptime().get())).isPresent();
    }

    /** Returns whether the node must be reset unless the pod's volumes are flushed first. */
    boolean isOverdue(Host host) {
        return status.needsValidWatch() && !isValid(host);
    }

    boolean isStopped() { return watch.filter(Watch::stopped).isPresent(); }

    String groupUid() { return watch.map(w -> w.permit().groupUid()).orElse(""); }
}
