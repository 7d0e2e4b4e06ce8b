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
     * @param votes whether it asks for a vote, or only who is there
     */
    record Asks(String group, long number, long epoch, Duration lock, boolean votes) implements VoteMessage {

        /** The same, as one who only looks whether anybody is there. */
        Asks withoutVote() {
            return new Asks(group, number, epoch, lock, false);
        }
    }

    /** @param highest epoch that the voter knows of */
    record Answers(String group, long number, long highest, boolean yes) implements VoteMessage {}

    /** It will never run the group under this epoch again. */
    record Over(String group, long epoch) implements VoteMessage {}
}
