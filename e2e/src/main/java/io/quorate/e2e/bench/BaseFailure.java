package io.quorate.e2e.bench;

import io.quorate.e2e.realnode.RealNode;
import java.util.List;

/** The power cut that other layouts are compared with: the control plane is external, and the leading operator survives. */
record BaseFailure() implements Scenario {
    @Override
    public String name() { return "base"; }

    @Override
    public String description() { return "Base: power cut with an external control plane"; }

    @Override
    public Outcome outcome() { return Outcome.MOVES; }

    @Override
    public void prepare(OutageTrial trial) {
        trial.cluster.moveGroupTo(node -> !node.equals(trial.cluster.leaderNode()));
        trial.settle();
    }

    @Override
    public void inject(OutageTrial trial, RealNode active, List<RealNode> others) { active.powerOff(); }
}
