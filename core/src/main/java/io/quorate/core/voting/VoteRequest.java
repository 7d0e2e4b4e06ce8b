package io.quorate.core.voting;

import java.time.Duration;

/**
 * What a node that is to run a group asks the voters in each round.
 *
 * @param lock for how long a vote is to be kept
 * @param wantsVote whether it asks for their votes, or only who is there
 */
public record VoteRequest(Member requester, long epoch, Duration lock, boolean wantsVote) {}
