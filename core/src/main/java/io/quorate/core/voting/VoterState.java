package io.quorate.core.voting;

import java.util.Optional;

/**
 * What a node has promised about one group, and must not forget.
 *
 * @param vote whom it gave its vote last
 * @param config by which it was to run the group last
 * @param released whether it will never run the group under that licence again
 */
public record VoterState(PersistedVote vote, Optional<VotingConfig> config, boolean released) {

    public static final VoterState NONE = new VoterState(PersistedVote.NONE, Optional.empty(), false);
}
