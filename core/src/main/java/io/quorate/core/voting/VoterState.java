package io.quorate.core.voting;

import java.util.Optional;

/**
 * What a node has promised about one group, and must not forget.
 *
 * @param word whom it gave its vote last
 * @param licence by which it was to run the group last
 * @param over whether it will never run the group under that licence again
 */
public record VoterState(PersistedVote word, Optional<VotingConfig> licence, boolean over) {

    public static final VoterState NONE = new VoterState(PersistedVote.NONE, Optional.empty(), false);
}
