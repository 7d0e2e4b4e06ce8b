package io.quorate.core.voting;

import java.util.Optional;

/**
 * The part of a node's voting state for one group that must survive a restart.
 *
 * @param vote the node's latest vote or seal
 * @param config the latest config under which the node was assigned to run the group; empty if it never was
 * @param released whether the node will never run the group under that config again
 */
public record VoterState(PersistedVote vote, Optional<VotingConfig> config, boolean released) {

    public static final VoterState NONE = new VoterState(PersistedVote.NONE, Optional.empty(), false);
}
