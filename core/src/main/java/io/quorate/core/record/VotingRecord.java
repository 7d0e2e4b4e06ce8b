package io.quorate.core.record;

import io.quorate.core.voting.VotingConfig;
import java.util.Optional;
import java.util.Set;

/**
 * By whose votes pods of a group run under an epoch. It is written once their node's agent has said so: from then on they are known to
 * have been halted when its licence is sealed.
 *
 * @param config empty if votes do not count any more, up to the next epoch: nodes may have been told so
 * @param pods by uid
 */
public record VotingRecord(long epoch, Optional<VotingConfig> config, Set<String> pods) {

    public VotingRecord {
        pods = Set.copyOf(pods);
    }

    /** The group goes on without votes. */
    public static VotingRecord withdrawn(long epoch) {
        return new VotingRecord(epoch, Optional.empty(), Set.of());
    }

    public boolean isWithdrawn() { return config.isEmpty(); }

    /** Whether an instance is halted once its votes are gone. */
    public boolean guards(Instance instance) {
        return epoch == instance.epoch() && pods.contains(instance.podUid());
    }
}
