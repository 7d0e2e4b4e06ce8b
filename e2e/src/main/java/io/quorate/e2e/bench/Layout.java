package io.quorate.e2e.bench;

import java.util.List;
import java.util.stream.Stream;

/** Where the control plane of a {@link DatabaseCluster} runs. */
public enum Layout {
    /** Outside the nodes. */
    EXTERNAL,
    /** On each of the group's three nodes. */
    STACKED;

    /** Returns the scenarios that the benchmark measures by default. */
    List<Scenario> measured() {
        return this == EXTERNAL ? List.of(Failure.values()) : List.of(StackedFailure.values());
    }

    public List<Scenario> scenarios() {
        return this == EXTERNAL
                ? measured()
                : Stream.concat(measured().stream(), Stream.of(GreyFailure.values())).toList();
    }
}
