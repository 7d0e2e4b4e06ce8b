package io.quorate.agent.vote;

import java.time.Duration;

/** A message from one agent to another about one group. */
sealed interface VoteMessage {

    String groupUid();

    /**
     * The sender is assigned to run the group and asks for the receiver's vote.
     *
     * @param requestId unique among the sender's requests
     * @param lock how long the voter must withhold its vote from other nodes
     * @param wantsVote false for a pre-vote, which only checks that the voter is reachable and binds it to nothing
     */
    record Request(String groupUid, long requestId, long epoch, Duration lock,
            boolean wantsVote) implements VoteMessage {

        Request asPreVote() {
            return new Request(groupUid, requestId, epoch, lock, false);
        }
    }

    /**
     * The response to the request with the same ID.
     *
     * @param highestEpoch the highest epoch for which the voter has recently been asked to vote
     */
    record Response(String groupUid, long requestId, long highestEpoch, boolean granted) implements VoteMessage {}

    /** The sender will never run the group under this epoch again, so the receiver's vote is free before its lock expires. */
    record Release(String groupUid, long epoch) implements VoteMessage {}

    /** The sender hands over to an agent of 0.1.0, which signs with the group's key only. */
    record Rollback(String groupUid) implements VoteMessage {}
}
