package io.quorate.core.voting;

import java.time.Duration;

/**
 * The request that a lease holder sends to all voters in each round.
 *
 * @param lock how long a voter that grants the request must refuse other nodes
 * @param wantsVote false for a pre-vote, which only tests connectivity and never locks the voter
 */
public record VoteRequest(Member requester, long epoch, Duration lock, boolean wantsVote) {}
