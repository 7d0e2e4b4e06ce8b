package io.quorate.e2e.bench;

import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.realnode.RealNode;
import io.quorate.e2e.storage.TestWatchdog;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The watchdogs of a {@link DatabaseCluster}. */
final class Watchdogs implements AutoCloseable {

    private final Map<RealNode, TestWatchdog> byNode;

    Watchdogs(ControlPlane plane, List<RealNode> nodes) {
        byNode = nodes.stream()
                .collect(Collectors.toMap(node -> node, node -> new TestWatchdog(plane, node, TestWatchdog.DEVICE)));
    }

    SelfFence selfFenceSince(RealNode node, Instant time) {
        if (byNode.get(node).resets().stream().anyMatch(time::isBefore)) {
            return SelfFence.RESET;
        }
        return node.hasSaidSince("guard", "Flushed", time) ? SelfFence.FLUSHED : SelfFence.NEITHER;
    }

    @Override
    public void close() { byNode.values().forEach(TestWatchdog::close); }
}
