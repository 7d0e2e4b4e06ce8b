package io.quorate.core.step;

import io.quorate.core.record.Decision;
import io.quorate.core.record.Evidence;

/** What a write changes in the group's record; an event that tells of it has this name as its reason. */
public enum Change {
    /** The first record of a group. */
    Created,
    /** The record was lost, edited, or restored from a backup. */
    Rebuilt,
    /** Pods run that never passed the gate. */
    Found,
    /** Something is known to be stopping, and in which boot that was. */
    Deletion,
    /** Something is known to have stopped. */
    Evidence,
    /** What the record calls stopped may run. */
    Contradicted,
    /** An instance is on another node, or in another boot, than the record said. */
    Located,
    /** A pod was bound to another node than the one that it was pinned to. */
    Misplaced,
    /** An evicted pod has stopped, and its replacement starts on the same node. */
    Evicted,
    /** A CronJob's pod is admitted, or has succeeded. */
    ScheduledRun, ApplicationFailed, Rebooted, Started,
    /** Its nodes say that they halt it without votes, or are about to be told that they need none. */
    Votes, WithoutVotes,
    /** A Job has done its work, or does not count for that any more. */
    Finished,
    /** The claim ends, and what runs under it is to stop. */
    Released,
    /** A pod is let through under the claim that is held. */
    Admitted,
    /** An epoch passes without a claim. */
    GivenUp, OwnersChanged, GroupDeleted,
    /** A claim is made; named like the decision. */
    Start, Failover, Failback, Move, Resume, Adopt;

    public static Change of(Decision.Action action) {
        return switch (action) {
            case Start -> Start;
            case Failover -> Failover;
            case Failback -> Failback;
            case Move -> Move;
            case Resume -> Resume;
            case Adopt -> Adopt;
            case Rebuild -> Rebuilt;
        };
    }

    /** Whether an event tells of it: of the others the next one does, or the status. */
    public boolean told() {
        return this != Created && this != Deletion && this != Started && this != Votes && this != Finished
                && this != ScheduledRun;
    }

    /** Whether somebody ought to look into it. */
    public boolean warning() {
        return this == Rebuilt || this == Contradicted || this == ApplicationFailed || this == WithoutVotes
                || this == Misplaced || this == Evicted;
    }
}
