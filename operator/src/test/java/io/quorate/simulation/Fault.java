package io.quorate.simulation;

/** What is easily left out of a simulation, as it takes more than one step: each occurs in some schedules. */
enum Fault {
    /** A kubelet starts a pod that was deleted after it had seen it. */
    LATE_START,
    /** An operator is answered from a cache that does not know the latest. */
    STALE_READ,
    /** Something happens that concerns a group, and the watch that would tell is silent. */
    EVENT_NOT_TOLD,
    /** A fence succeeds, and the machine runs on. */
    FALSE_FENCE,
    /** A node's clock is set back: it renews its Lease for an earlier time than before. */
    CLOCK_SET_BACK,
    /** The record is lost, and of a pod that runs the object too: nothing is left that tells of it. */
    NO_TRACE,
    /** A group leaves a node for nothing but the votes that it has lost there. */
    SELF_FENCED,
    /** A voter refuses to renew its vote for a node that still reaches it. */
    VOTE_REVOKED,
    /** What was halted goes on, as nobody else has run the group meanwhile. */
    HALTED_FOR_A_WHILE,
    /** An agent has forgotten what it promised. */
    DISK_LOST,
    /** A node's agent ends, and what runs there goes on: most others have promised never to have it run elsewhere under its epoch. */
    VOTES_FOR_GOOD,
    /** There were agents, and groups run on without. */
    AGENTS_GONE,
    /** The node of a group that was ready to fail over lost power. */
    PROMISED_FAILOVER,
    /** A group with {@code spec.owners} changed its list. */
    OWNER_REPLACED,
    /** A plan left out a step that kept failing. */
    STEP_SKIPPED,
    /** A plan used a default for a read that kept failing. */
    READ_REPLACED
}
