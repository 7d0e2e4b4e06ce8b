package io.quorate.watch;

import io.fabric8.kubernetes.api.model.Node;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.core.reason.Reason;
import io.quorate.observe.policy.LabelSelectors;
import io.quorate.port.InformerCache;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Finds the groups that need a new owner, and whose selector matches a node that has changed. Thread-safe. */
final class PoolTriggers {
    private static final String INCOMPLETE = "incomplete";

    private final IndexerResourceCache<ResourceGroup> groups;
    private final Supplier<InformerCache> cache;
    private final Set<String> changedNodes = ConcurrentHashMap.newKeySet();
    /** The earlier labels of changed nodes, because the status counts the nodes that match. */
    private final Set<Map<String, String>> formerLabels = ConcurrentHashMap.newKeySet();

    PoolTriggers(IndexerResourceCache<ResourceGroup> groups, Supplier<InformerCache> cache) {
        this.groups = groups;
        this.cache = cache;
        groups.addIndexer(INCOMPLETE, group -> isIncomplete(group) ? List.of(INCOMPLETE) : List.of());
    }

    /** A node that changes before the status shows the need is not missed, because that status update triggers the group. */
    private static boolean isIncomplete(ResourceGroup group) {
        return group.getSpec() != null && group.getSpec().owners() != null
                && group.condition(Names.OWNERS_SELECTED).filter(c -> Reason.Complete.matches(c.getReason())).isEmpty();
    }

    void onChange(String node) { changedNodes.add(node); }

    void onFormerVersion(Node node) { formerLabels.add(labels(node)); }

    /** Returns the groups that the changes since the last call affect. */
    List<ResourceID> flush() {
        var nodes = new ArrayList<String>();
        var labels = new ArrayList<Map<String, String>>();
        Triggers.drain(changedNodes, nodes::add);
        Triggers.drain(formerLabels, labels::add);
        var incomplete = nodes.isEmpty() && labels.isEmpty()
                ? List.<ResourceGroup>of()
                : groups.byIndex(INCOMPLETE, INCOMPLETE);
        if (incomplete.isEmpty()) {
            return List.of();
        }
        nodes.forEach(name -> cache.get().node(name).map(PoolTriggers::labels).ifPresent(labels::add));
        return incomplete.stream()
                .filter(g -> labels.stream().anyMatch(l -> LabelSelectors.matches(g.getSpec().owners().selector(), l)))
                .map(ResourceID::fromResource).toList();
    }

    private static Map<String, String> labels(Node node) {
        return Objects.requireNonNullElse(node.getMetadata().getLabels(), Map.of());
    }
}
