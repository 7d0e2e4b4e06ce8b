package io.quorate.e2e.bench;

import io.quorate.e2e.realnode.NodeProfile;
import io.quorate.e2e.storage.TestDisk;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Where a {@link DatabaseCluster} has its control plane and its data. */
public enum Layout {

    /** The control plane is outside the nodes, and the data is in a directory that they share. */
    EXTERNAL,
    /** The control plane is on each of the group's three nodes. */
    STACKED,
    /** The data is on a disk that is attached to one node at a time. */
    ATTACHED,
    /** The same, with the kubelet setting of docs/storage.md. */
    ATTACHED_TUNED,
    /** The data is on a disk that every node can write at any time, and the nodes have watchdogs. */
    SHARED;

    Optional<TestDisk.Mode> disk() {
        return switch (this) {
            case EXTERNAL, STACKED -> Optional.empty();
            case ATTACHED, ATTACHED_TUNED -> Optional.of(TestDisk.Mode.EXCLUSIVE);
            case SHARED -> Optional.of(TestDisk.Mode.SHARED_WITHOUT_ATTACHMENTS);
        };
    }

    boolean hasWatchdogs() { return this == SHARED; }

    NodeProfile profile() { return this == ATTACHED_TUNED ? NodeProfile.TUNED : NodeProfile.PRODUCTION; }

    /** Returns the scenarios that the benchmark measures by default. */
    List<Scenario> measured() {
        return switch (this) {
            case EXTERNAL -> List.of(Failure.values());
            case STACKED -> List.of(StackedFailure.values());
            case ATTACHED -> NodeLoss.both(name(), "Attached disk");
            case ATTACHED_TUNED -> NodeLoss.both(name(), "Attached disk, tuned kubelet");
            case SHARED -> NodeLoss.both(name(), "Shared disk");
        };
    }

    /** Returns the scenarios that belong to this layout. Each scenario belongs to one. */
    public List<Scenario> scenarios() {
        return switch (this) {
            case EXTERNAL, ATTACHED, ATTACHED_TUNED -> measured();
            case STACKED -> concat(measured(), GreyFailure.values());
            case SHARED -> concat(measured(), StorageFailure.values());
        };
    }

    /** Returns the scenarios of the soak. */
    List<Scenario> soaked() {
        return switch (this) {
            case EXTERNAL, STACKED -> scenarios();
            case ATTACHED, ATTACHED_TUNED ->
                concat(EXTERNAL.scenarios(), StorageFailure.AGENTS_KILLED, StorageFailure.AGENTS_DOWN);
            case SHARED -> concat(EXTERNAL.scenarios(), StorageFailure.values());
        };
    }

    private static List<Scenario> concat(List<Scenario> first, Scenario... more) {
        return Stream.concat(first.stream(), Stream.of(more)).toList();
    }
}
