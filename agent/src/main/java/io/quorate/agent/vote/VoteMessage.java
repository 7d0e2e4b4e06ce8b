package io.quorate.agent.vote;

import java.time.Duration;

/** What one node tells another about one group. */
sealed interface VoteMessage {

    /** Its uid. */
    String group();

    /**
     * It is to run the group, and asks for a vote.
     *
     * @param number that no other question of this node has
     * @param lock for how long a vote is to be kept
     * @param wantsVote whether it asks for a vote, or only who is there
     */
    record Request(String group, long number, long epoch, Duration lock, boolean wantsVote) implements VoteMessage {

        /** The same, as one who only looks whether anybody is there. */
        Request asPreVote() {
            return new Request(group, number, epoch, lock, false);
        }
    }

    /** @param highestEpoch epoch that the voter knows of */
    record Response(String group, long number, long highestEpoch, boolean granted) implements VoteMessage {}

    /** It will never run the group under this epoch again. */
    record Release(String group, long epoch) implements VoteMessage {}
}
