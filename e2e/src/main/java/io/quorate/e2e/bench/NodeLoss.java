package io.quorate.e2e.bench;

import io.quorate.e2e.realnode.RealNode;
import java.util.List;

/** The failures by which layouts are compared. The leading operator survives them. */
record NodeLoss(String name, String description, boolean losesPower) implements Scenario {

    static final List<Scenario> BASE = both("BASE", "Base");

    /** Returns the power cut and the network cut. */
    static List<Scenario> both(String name, String setup) {
        return List.of(new NodeLoss(name, setup + ": power cut", true),
                new NodeLoss(name + "_CUT", setup + ": network cut", false));
    }

    @Override
    public Outcome outcome() { return Outcome.MOVES; }

    @Override
    public void prepare(OutageTrial trial) {
        trial.cluster.moveGroupTo(node -> !node.equals(trial.cluster.leaderNode()));
        trial.settle();
    }

    @Override
    public void inject(OutageTrial trial, RealNode active, List<RealNode> others) {
        if (losesPower) {
            active.powerOff();
        } else {
            active.linkDown();
        }
    }
}
