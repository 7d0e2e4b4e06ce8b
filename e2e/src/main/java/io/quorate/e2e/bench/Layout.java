package io.quorate.e2e.bench;

import io.quorate.e2e.realnode.NodeProfile;
import java.util.List;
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
    ATTACHED_TUNED;

    boolean hasDisk() { return this == ATTACHED || this == ATTACHED_TUNED; }

    NodeProfile profile() { return this == ATTACHED_TUNED ? NodeProfile.TUNED : NodeProfile.PRODUCTION; }

    /** Returns the scenarios that the benchmark measures by default. */
    List<Scenario> measured() {
        return switch (this) {
            case EXTERNAL -> List.of(Failure.values());
            case STACKED -> List.of(StackedFailure.values());
            case ATTACHED -> NodeLoss.both(name(), "Attached disk");
            case ATTACHED_TUNED -> NodeLoss.both(name(), "Attached disk, tuned kubelet");
        };
    }

    public List<Scenario> scenarios() {
        return this == STACKED
                ? Stream.concat(measured().stream(), Stream.of(GreyFailure.values())).toList()
                : measured();
    }
}
