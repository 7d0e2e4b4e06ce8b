package io.quorate.simulation;

import java.util.function.Supplier;

/** The part of a {@link Schedule} that concerns nodes and workloads. The schedule adds the operators, their faults, and time. */
interface Plot {

    /** Returns how many operators act at the same time: one, or two that both take themselves for the leader. */
    int operators();

    /** Creates the nodes and groups. */
    void populate();

    /**
     * Lets an event happen if this plot has one for the roll. Rolls from 71 to 91 are reserved for plots.
     *
     * @param dice from 0 to 99
     * @param target draws a machine, preferably one that runs a pod
     */
    boolean play(int dice, Supplier<Machine> target);

    /** May partition the machine from the other agents for about as long as its votes last. */
    void disturbVotes(Machine machine);

    /** Ends all faults, and checks that the groups recover. */
    void recover(SimulatedOperator operator);
}
