package io.quorate.core.record;

import io.quorate.core.voting.VotingConfig;
import java.util.Optional;
import java.util.Set;

/**
 * The part of a group's record ({@link GroupRecord#mandate}) that says which pods run under which quorum lease. It is
 * written only after the active node's agent has reported that it guards these pods. From then on, a seal of the config
 * proves that their cgroups are frozen.
 *
 * @param config empty if votes are withdrawn until the next epoch. Agents may already have received that, and a seal
 *     then proves nothing
 * @param pods the UIDs of the guarded pods
 */
public record VotingRecord(long epoch, Optional<VotingConfig> config, Set<String> pods) {

    public VotingRecord {
        pods = Set.copyOf(pods);
    }

    /** Returns the record of an epoch in which the group runs without votes. */
    public static VotingRecord withdrawn(long epoch) {
        return new VotingRecord(epoch, Optional.empty(), Set.of());
    }

    public boolean isWithdrawn() { return config.isEmpty(); }

    /** Returns whether the instance's cgroup is frozen when the lease expires. */
    public boolean guards(Instance instance) {
        return epoch == instance.epoch() && pods.contains(instance.podUid());
    }
}
