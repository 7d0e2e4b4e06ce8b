package io.quorate.e2e.bench;

import io.quorate.e2e.realnode.AgentProgram;
import io.quorate.e2e.realnode.RealNode;
import java.time.Duration;
import java.util.List;

/** The failures that {@code e2e/bench soak --storage} plays in addition to each {@link Failure}. */
enum StorageFailure implements Scenario {
    /** The new guard finds the watchdog armed, if there is one. */
    AGENTS_KILLED("Agent and guard are killed", Outcome.RECOVERS),
    /** Only a watchdog can stop the instance. */
    AGENTS_DOWN("Agent and guard are killed, and cannot restart", Outcome.RECOVERS),
    /** The flush cannot finish, and the node has requests in flight. */
    CUT_FROM_STORAGE("The active node is cut off, also from its disk", Outcome.MOVES);

    /** Longer than a permit and two timeouts of the watchdog. */
    private static final Duration AGENT_FAULT = Duration.ofSeconds(20);

    private final String description;
    private final Outcome outcome;

    StorageFailure(String description, Outcome outcome) {
        this.description = description;
        this.outcome = outcome;
    }

    @Override
    public String description() { return description; }

    @Override
    public Outcome outcome() { return outcome; }

    @Override
    public void inject(OutageTrial trial, RealNode active, List<RealNode> others) {
        switch (this) {
            case AGENTS_KILLED, AGENTS_DOWN -> {
                active.setStartsContainers(this == AGENTS_KILLED);
                AgentProgram.killBoth(active);
                trial.endure(AGENT_FAULT);
                active.repair();
            }
            case CUT_FROM_STORAGE -> {
                trial.cluster.disk().hang(active);
                active.linkDown();
            }
        }
    }

    @Override
    public void undo(OutageTrial trial, RealNode active) {
        if (this == CUT_FROM_STORAGE) {
            trial.cluster.disk().resume(active);
        }
    }
}
