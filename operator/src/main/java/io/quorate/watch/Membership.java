package io.quorate.watch;

import io.fabric8.kubernetes.api.model.Node;
import io.quorate.observe.node.Nodes;
import io.quorate.port.ApiException;
import io.quorate.record.ClusterRecords;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the cluster record, and tells of nodes that came, left or got other labels: each once a second at most. Every replica
 * does, the one that leads and those that wait: what they write is the same.
 */
final class Membership {

    private static final Logger LOG = LoggerFactory.getLogger(Membership.class);

    private final ClusterRecords records;
    private final ScheduledExecutorService clock;
    private final Supplier<List<Node>> nodes;
    private final Runnable relabelled;
    private final AtomicBoolean due = new AtomicBoolean();
    /** By node, what the status of a fencing method depends on: the labels and the boot ID. */
    private Map<String, List<Object>> labels = Map.of();

    Membership(ClusterRecords records, ScheduledExecutorService clock, Supplier<List<Node>> nodes,
            Runnable relabelled) {
        this.relabelled = relabelled;
        this.records = records;
        this.clock = clock;
        this.nodes = nodes;
    }

    /** Some node has changed. */
    void changed() {
        if (due.compareAndSet(false, true)) {
            var _ = clock.schedule(this::write, 1, TimeUnit.SECONDS);
        }
    }

    private synchronized void write() {
        due.set(false);
        var all = new TreeSet<String>();
        var down = new TreeSet<String>();
        var next = new HashMap<String, List<Object>>();
        for (var node : nodes.get()) {
            all.add(node.getMetadata().getName());
            next.put(node.getMetadata().getName(),
                    Arrays.asList(node.getMetadata().getLabels(), Nodes.machine(node).bootId()));
            if (!Nodes.ready(node)) {
                down.add(node.getMetadata().getName());
            }
        }
        if (all.isEmpty()) {
            // The node informer has not finished starting, and may deliver no further event.
            changed();
            return;
        }
        if (!next.equals(labels)) {
            labels = next;
            relabelled.run();
        }
        try {
            records.write(all, down);
        } catch (ApiException e) {
            LOG.info("Cannot write the cluster record; retrying in one second: {}", e.getMessage());
            changed();
        }
    }
}
