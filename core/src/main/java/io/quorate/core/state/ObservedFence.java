package io.quorate.core.state;

import io.quorate.core.record.Evidence;
import io.quorate.core.record.Machine;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * One attempt to establish that a boot of a node has ended.
 *
 * @param covers uids of pods that were deleted before it began: it is evidence for these alone
 * @param kind what its success is: {@code NodeFenced} or {@code Attested}
 * @param asked when it was asked for
 * @param urgent whether it is carried out though the node answers; any other comes to nothing once the node is back
 * @param attempt describes the attempt in progress: its method, number and deadline
 */
public record ObservedFence(String name, Machine machine, Set<String> covers, Evidence.Kind kind, State state,
        String message, Instant asked, boolean urgent, Optional<String> attempt) {

    /** How far it is. */
    public enum State {
        RUNNING, SUCCEEDED,
        /** Every method has been tried, or the API server lets none begin. */
        FAILED,
        /** It had succeeded, and the same boot was heard of again. */
        CONTRADICTED
    }

    public ObservedFence {
        covers = Set.copyOf(covers);
    }
}
