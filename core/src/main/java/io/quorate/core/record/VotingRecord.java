package io.quorate.core.record;

import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The part of a group's record ({@link GroupRecord#mandate}) that says which pods run under which quorum lease. A pod is listed only
 * once the active node's agent has confirmed a config, and either guards the pod or must still admit it. From then on, a seal proves
 * that the pod's cgroup is frozen, or that it never starts.
 *
 * @param config empty if votes are withdrawn until the next epoch. Agents may already have received that, and a seal
 *     then proves nothing
 * @param pods the UIDs of the guarded pods
 * @param previousConfigs the configs of earlier epochs under which these pods may still run, while the group's voters change
 */
public record VotingRecord(long epoch, Optional<VotingConfig> config, Set<String> pods,
        List<VotingConfig> previousConfigs, VolumeRecord volumes) {

    public VotingRecord {
        pods = Set.copyOf(pods);
        previousConfigs = List.copyOf(previousConfigs);
    }

    public VotingRecord(long epoch, Optional<VotingConfig> config, Set<String> pods,
            List<VotingConfig> previousConfigs) {
        this(epoch, config, pods, previousConfigs, VolumeRecord.NONE);
    }

    public VotingRecord(long epoch, Optional<VotingConfig> config, Set<String> pods) {
        this(epoch, config, pods, List.of());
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

    public VotingRecord with(VolumeRecord next) {
        return new VotingRecord(epoch, config, pods, previousConfigs, next);
    }

    /** Returns whether every config under which the pods may run leaves time for a reset. */
    public boolean hasWatchdog() {
        return !isWithdrawn() && configs().stream().allMatch(VotingConfig::hasWatchdog);
    }

    /** Returns every config under which the pods may run, the latest first. */
    public List<VotingConfig> configs() {
        return Stream.concat(config.stream(), previousConfigs.stream()).toList();
    }

    /** Returns the members that vote in any of the {@link #configs}. */
    public List<Member> voters() {
        return configs().stream().flatMap(cfg -> cfg.voters().stream()).distinct().toList();
    }

    /** Returns whether the voters that satisfy a condition suffice to seal each of the {@link #configs}. */
    public boolean isSealQuorum(Predicate<Member> condition) {
        var members = Lists.filter(voters(), condition);
        return !isWithdrawn() && configs().stream().allMatch(cfg -> cfg.isSealQuorum(members));
    }
}
