package io.quorate.watch;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.quorate.core.record.Allocation;
import io.quorate.core.record.NodeRecord;
import io.quorate.record.NodeRecords;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The difference between two versions of a node's record. All groups of a node write to this record, and most writes
 * concern only a few of them.
 *
 * @param stateChanged whether the node's state differs, its fence marker was cleared, its last group has left, or a version is absent or
 *            unreadable
 * @param allocations the allocations that are in only one of the two versions
 * @param unlisted the keys of the groups that the record no longer lists
 */
record NodeRecordChange(String node, boolean stateChanged, List<Allocation> allocations, List<String> unlisted) {

    static NodeRecordChange of(CacheEvent<ConfigMap> event) {
        var node = NodeRecords.nodeOf(event.latest());
        if (event.before().isEmpty() || event.after().isEmpty()) {
            return new NodeRecordChange(node, true, List.of(), List.of());
        }
        var records = new CacheEvent<>(event.before().flatMap(NodeRecords::parse),
                event.after().flatMap(NodeRecords::parse));
        var allocations = Stream.concat(onlyIn(records.before(), records.after(), NodeRecord::allocations),
                onlyIn(records.after(), records.before(), NodeRecord::allocations));
        return new NodeRecordChange(node,
                records.changes(NodeRecordChange::state) || isFenceMarkerCleared(records)
                        || records.changes(r -> r.groups().isEmpty()),
                allocations.toList(),
                onlyIn(records.before(), records.after(), NodeRecord::groups).toList());
    }

    /**
     * Setting the marker triggers nothing, because the NodeFence that follows does. A group that ran in between would see no
     * fence and clear the marker again.
     */
    private static boolean isFenceMarkerCleared(CacheEvent<NodeRecord> records) {
        return records.changes(NodeRecord::fencedBoot)
                && records.after().filter(r -> r.fencedBoot().isEmpty()).isPresent();
    }

    private static NodeRecord state(NodeRecord r) {
        return new NodeRecord(r.node(), r.nodeUid(), r.recovery(), r.bootId(), r.contradictedBoot(), "",
                r.since(), r.losses(), List.of(), List.of());
    }

    private static <T> Stream<T> onlyIn(Optional<NodeRecord> one, Optional<NodeRecord> other,
            Function<NodeRecord, List<T>> entries) {
        var common = new HashSet<>(other.map(entries).orElse(List.of()));
        return one.map(entries).orElse(List.of()).stream().filter(e -> !common.contains(e));
    }

    /** Whether the capacity that is reserved on the node may have changed. */
    boolean capacityChanged() {
        return allocations.stream().anyMatch(a -> !a.requests().isEmpty());
    }

    /** The groups whose allocation has changed. */
    Stream<ResourceID> allocationOwners() {
        return allocations.stream().map(Allocation::group).flatMap(NodeRecordChange::id);
    }

    /** The groups that a changed allocation keeps off the node, and those that the record no longer lists. */
    Stream<ResourceID> excludedGroups() {
        return Stream.concat(allocations.stream().flatMap(a -> a.apart().stream()), unlisted.stream())
                .flatMap(NodeRecordChange::id);
    }

    /** Empty for a key that is not {@code namespace/name}: the record may have been edited manually. */
    private static Stream<ResourceID> id(String key) {
        var parts = key.split("/", 2);
        return parts.length == 2 ? Stream.of(new ResourceID(parts[1], parts[0])) : Stream.empty();
    }
}
