package io.quorate.e2e.bench;

import io.quorate.e2e.realnode.RealNode;
import java.util.List;
import java.util.Locale;

/** A failure that an {@link OutageTrial} can play. */
public interface Scenario {
    /** What must become of the group. */
    enum Outcome {
        /** It fails over. */
        MOVES,
        /** It serves again, on any node. */
        RECOVERS,
        /** The same instance keeps running. */
        STAYS
    }

    String name();

    /** Returns the name on the command line and in JSON. */
    default String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String description();

    Outcome outcome();

    /** Brings the healthy cluster into the state in which the failure occurs. Nothing is measured yet. */
    default void prepare(OutageTrial trial) {
        trial.settle();
    }

    /** @param others the two other owners */
    void inject(OutageTrial trial, RealNode active, List<RealNode> others);

    /** Undoes what {@link RealNode#repair} does not, after the outcome has been reached. */
    default void undo(OutageTrial trial, RealNode active) {}
}
