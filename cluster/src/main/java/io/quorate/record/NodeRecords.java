package io.quorate.record;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.quorate.api.v1alpha1.Names;
import io.quorate.core.record.NodeRecord;
import io.quorate.port.Api;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/** Node records: one ConfigMap for each owner node, in the operator's namespace. Every write is a compare-and-set. */
public final class NodeRecords {

    private static final String PREFIX = "node-";

    private final Api api;
    private final String namespace;
    private final LastRead<NodeRecord> last;

    public NodeRecords(Api api, String namespace) {
        this(api, namespace, new LastRead<>());
    }

    private NodeRecords(Api api, String namespace, LastRead<NodeRecord> last) {
        this.api = api;
        this.namespace = namespace;
        this.last = last;
    }

    /** Returns a copy that reads and writes through another API, and shares the parsed records with this one. */
    public NodeRecords using(Api other) {
        return new NodeRecords(other, namespace, last);
    }

    /**
     * Reads the node's record. It is as fresh as the reads of this instance's API.
     *
     * @throws UnreadableRecord if it cannot be understood: the allocations of other groups must not be lost
     */
    public Versioned<Optional<NodeRecord>> read(String node) {
        return read(node, api::configMap);
    }

    /** Like {@link #read(String)}, from another source of ConfigMaps by namespace and name. */
    public Versioned<Optional<NodeRecord>> read(String node, BiFunction<String, String, Optional<ConfigMap>> source) {
        var map = source.apply(namespace, PREFIX + node);
        if (map.isEmpty()) {
            last.gone(node);
        }
        return Versioned.of(map.map(m -> record(m, node)), map);
    }

    /** The name of the node that a node record's ConfigMap belongs to. */
    public static String nodeOf(ConfigMap map) {
        var name = map.getMetadata().getName();
        return name.startsWith(PREFIX) ? name.substring(PREFIX.length()) : name;
    }

    /** Parses a node record from an informer event; empty if it is unreadable, which {@link #read} then reports. */
    public static Optional<NodeRecord> parse(ConfigMap map) {
        try {
            return Optional.of(NodeFormat.read(Optional.ofNullable(map.getData()).orElse(Map.of()), nodeOf(map)));
        } catch (UnreadableRecord _) {
            return Optional.empty();
        }
    }

    private NodeRecord record(ConfigMap map, String node) {
        try {
            UnreadableRecord.expectOwn(map, "node");
            var data = Optional.ofNullable(map.getData()).orElse(Map.of());
            return last.record(node, node, data, () -> NodeFormat.read(data, node));
        } catch (UnreadableRecord e) {
            throw e.in(map, "Restore the record's previous content. Alternatively, if node " + node
                    + " has no out-of-service taint and is not being fenced, delete the record; Quorate then creates a"
                    + " new one");
        }
    }

    /** Creates the record, or replaces it if it still has that version; a conflict is a {@code 409} to the caller. */
    public void write(Optional<String> version, NodeRecord next) {
        var map = new ConfigMapBuilder().withNewMetadata().withNamespace(namespace).withName(PREFIX + next.node())
                .addToLabels(Names.RECORD_LABEL, "node").addToLabels("app.kubernetes.io/managed-by", "quorate")
                .addToLabels(GroupRecords.NO_BACKUP, "true")
                .withOwnerReferences(garbageCollectedWith(next)).withResourceVersion(version.orElse(null)).endMetadata()
                .withData(NodeFormat.write(next)).build();
        if (version.isPresent()) {
            api.update(map);
        } else {
            api.create(map);
        }
    }

    /** A record that no group uses goes with its Node. Otherwise the records of a pool's former nodes would pile up. */
    private static List<OwnerReference> garbageCollectedWith(NodeRecord record) {
        return record.groups().isEmpty() && record.allocations().isEmpty() && !record.nodeUid().isEmpty()
                ? List.of(new OwnerReferenceBuilder().withApiVersion("v1").withKind("Node").withName(record.node())
                        .withUid(record.nodeUid()).build())
                : List.of();
    }
}
