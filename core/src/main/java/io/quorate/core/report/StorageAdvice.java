package io.quorate.core.report;

import io.quorate.core.owners.LateWrites;
import io.quorate.core.owners.Situation;
import io.quorate.core.record.Instance;
import io.quorate.core.record.Lists;
import io.quorate.core.state.FreezeLimits;
import io.quorate.core.voting.VotingConfig;

/** The sentences of {@code ReadyToFailOver} about volumes that the old node could still write. */
final class StorageAdvice {

    private StorageAdvice() {}

    /** Returns what the watchdog adds to a failover by votes, or empty text. */
    static String reset(Situation s, String node) {
        return Lists.any(s.record().unsettled(), i -> LateWrites.isWatched(s, i))
                ? "The watchdog resets " + node + " if the node cannot flush the group's volumes in time."
                : "";
    }

    /** Returns whether a watchdog is about to protect an instance that a seal does not cover yet. */
    static boolean awaitsWatchdog(Situation s, Instance instance) {
        var agents = s.state().agents();
        return !s.guarded(instance) && agents.voters().freshConfig().filter(VotingConfig::hasWatchdog).isPresent()
                && agents.storage().obstacle(instance.podUid()).isEmpty();
    }

    /** Returns how the group could accept a seal for an instance that depends on votes. */
    static String remedy(Situation s, Instance instance) {
        return watchdogRemedy(s, instance) + " Or add SelfFenced to spec.fencing.evidence" + LateWrites
                .cause(s, instance)
                .map(why -> ", if delayed writes from the old node cannot harm your data. They are possible because "
                        + why + ".")
                .orElse(", so that the agents can prove the stop.");
    }

    private static String watchdogRemedy(Situation s, Instance instance) {
        if (s.declared().fencing().named()) {
            return "";
        }
        if (LateWrites.networkPath(s, instance).isPresent()) {
            return " Or replace the host path with a volume that the kubelet mounts, and set the chart value agent.watchdog.device.";
        }
        if (LateWrites.sharedVolume(s, instance).filter(FreezeLimits.SharedVolume::certain).isEmpty()) {
            return "";
        }
        return s.state().agents().storage().obstacle(instance.podUid())
                .map(why -> " Or fix what keeps the watchdog of " + instance.node() + " from protecting the volumes: "
                        + why + ".")
                .orElse(" Or set the chart value agent.watchdog.device, so that the node flushes the volumes or is reset.");
    }
}
