package io.quorate.core.owners;

import io.quorate.core.record.Instance;
import io.quorate.core.record.VotingRecord;
import io.quorate.core.state.FreezeLimits;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.state.StopProof;
import io.quorate.core.voting.VotingConfig;
import java.util.Optional;

/**
 * Whether the node of a frozen instance can still write to its volumes, and whether its watchdog rules that out. {@code Watchdog.tla}
 * models these rules.
 */
public final class LateWrites {

    private LateWrites() {}

    /** Returns whether a seal also proves that no write of the instance's node arrives any more. */
    static boolean endWithLease(Situation s, Instance instance) {
        return networkPath(s, instance).isEmpty() && (sharedVolume(s, instance).isEmpty() || isWatched(s, instance));
    }

    /** Returns a clause that says why late writes are possible, if they are. */
    public static Optional<String> cause(Situation s, Instance instance) {
        return networkPath(s, instance).or(() -> sharedVolume(s, instance).map(FreezeLimits.SharedVolume::reason));
    }

    /** The watchdog does not cover such a path, because the guard must not close a file system of the host. */
    public static Optional<String> networkPath(Situation s, Instance instance) {
        return s.record().mandate().map(voting -> voting.volumes().networkPaths().get(instance.podUid()));
    }

    public static Optional<FreezeLimits.SharedVolume> sharedVolume(Situation s, Instance instance) {
        return Optional.ofNullable(s.state().surroundings().freezeLimits().sharedVolumes().get(instance.podUid()));
    }

    /** A node that has booted again may have mounted the volumes without a watchdog. Without its Node object, the boot is unknown. */
    public static boolean isWatched(Situation s, Instance instance) {
        var boot = s.node(instance.node()).filter(ObservedNode::exists).map(node -> node.machine().bootId());
        return boot.isPresent() && boot.equals(watchedBoot(s, instance));
    }

    /** Returns whether the node has rebooted since it armed its watchdog, and its agent has not reported from the new boot. */
    public static boolean wasWatchedBeforeReboot(Situation s, Instance instance) {
        return watchedBoot(s, instance).isPresent() && !isWatched(s, instance);
    }

    private static Optional<String> watchedBoot(Situation s, Instance instance) {
        return s.record().mandate().filter(VotingRecord::hasWatchdog)
                .map(voting -> voting.volumes().watched().get(instance.podUid()));
    }

    /** Returns whether the instance runs under a config with a watchdog, and its agent takes part. It need not be armed. */
    public static boolean usesWatchdog(Situation s, Instance instance) {
        var assigned = s.record().claim()
                .filter(claim -> claim.epoch() == s.record().epoch() && claim.node().equals(instance.node()));
        return assigned.isPresent() && s.record().guards(instance)
                && s.record().mandate().flatMap(VotingRecord::config).filter(VotingConfig::hasWatchdog).isPresent()
                && s.state().agents().storage().watchdog().isPresent();
    }

    /**
     * Returns whether the kubelet has stopped the pod, but its volumes may still be mounted. The instance keeps its lease meanwhile, so a
     * slow unmount resets no node, and a seal can still prove the stop if the node is lost.
     */
    public static boolean awaitsUnmount(Situation s, Instance instance) {
        return usesWatchdog(s, instance) && s.pod(instance).filter(StopProof::shows).isPresent()
                && !s.state().agents().storage().pod(instance.podUid()).unmounted() && !isLeftToKubelet(s, instance);
    }

    /**
     * Without an agent, no unmount is reported. A working kubelet is then trusted, unless the watchdog may still be armed. An agent that
     * leaves disarms it once it has votes without expiry.
     */
    private static boolean isLeftToKubelet(Situation s, Instance instance) {
        var agents = s.state().agents();
        return s.online(instance.node()) && agents.availability().unavailable().containsKey(instance.node())
                && (watchedBoot(s, instance).isEmpty()
                        || agents.seal().isObstructed() && agents.seal().permanentVotes());
    }
}
