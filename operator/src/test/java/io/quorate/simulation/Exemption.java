package io.quorate.simulation;

/** A case in which a check accepts a deviation because the operator is right. {@link SimulationTest} counts them. */
enum Exemption {
    /** A group from another node moved to the promised node, and left no place there. */
    PROMISED_NODE_TAKEN,
    /** The promise warned that other groups could change the choice, and their placement favoured the chosen node. */
    OTHER_GROUPS_CHANGED_CHOICE,
    /** The agent of the chosen node had not reached the operator at the time of the promise. */
    AGENT_RETURNED,
    /** The chosen node had failed repeatedly, and the time for which others are preferred ended during the failover. */
    FLAPPING_ENDED,
    /** A failback fell due before the operator could notice the loss. */
    FAILBACK_BEGAN,
    /** Pods of other groups took or freed capacity. They are polled only while a group waits for capacity. */
    UNWATCHED_CAPACITY,
    /** The agents have not found the operator yet, so no report can trigger it. */
    NO_AGENT_REPORTS,
    /** A node was lost just after its first heartbeats. It is unproven until its silence triggers the group. */
    SILENCE_PENDING,
    /** The group is stalled because its constraints and those of other groups can never hold together. */
    CONSTRAINTS_CONTRADICT,
}
