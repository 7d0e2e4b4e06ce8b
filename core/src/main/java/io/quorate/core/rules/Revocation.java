package io.quorate.core.rules;

import io.quorate.core.owners.Quorum;
import io.quorate.core.owners.Situation;
import io.quorate.core.reason.Reason;
import io.quorate.core.record.Claim;
import io.quorate.core.record.Lists;
import io.quorate.core.record.NodeRecord;
import io.quorate.core.state.LivenessTiming;
import io.quorate.core.state.NodeHealth;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.step.Refusal;
import io.quorate.core.step.Step;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Leaves a node whose kubelet has failed while its agent keeps the quorum lease. The claim is released and the pods are deleted, as
 * before a fence. The other voters are then asked to seal the epoch, which also makes them stop renewing their votes.
 *
 * <p>Refusing a vote cannot start a second instance. The risk is stopping one that still serves, so the group must be able to start
 * elsewhere at once, and the failure must concern this node alone.
 */
public final class Revocation {

    /** A Lease is read only when its renewal is due, so a heartbeat that seems new can be this old. */
    private static final Duration RENEWAL_INTERVAL = LivenessTiming.DEFAULT_INTERVAL;
    /** A heartbeat this long after a kubelet's last one was sent after that kubelet had failed. */
    private static final Duration MISSED_RENEWAL = RENEWAL_INTERVAL.plusSeconds(2);

    private Revocation() {}

    /** Returns whether the votes would be revoked if the node's kubelet failed. */
    static boolean isAvailable(Situation s, ObservedNode node) {
        return s.declared().failover().revokesVotes() && s.state().agents().seal().revocable() && s.guarded(node);
    }

    /** Returns whether the node's kubelet has failed, and revoking the votes can prove the stop. */
    static boolean applies(Situation s, ObservedNode node) {
        var health = s.state().standing(node.name());
        return (health == NodeHealth.SILENT || health == NodeHealth.NOT_READY) && isAvailable(s, node);
    }

    /** Returns why the votes are not revoked yet. */
    static Optional<Refusal> obstacle(Situation s, ObservedNode node) {
        return StartBlockers.after(s, node.name()).or(() -> awaitsHeartbeats(s, node)
                ? Optional.of(Refusal.passing("Failover from " + node.name(), Reason.Settling,
                        "The instance keeps running until heartbeats of"
                                + " the other owners show that only " + node.name()
                                + " has failed. No action is needed."))
                : Optional.empty());
    }

    /**
     * Returns whether the pods are already given up, but the votes stay because the group could not start elsewhere. Before that,
     * {@link Failover} reports the obstacle, which no other proof would remove.
     */
    static boolean isStuck(Situation s, ObservedNode node) {
        return (s.record().held().isEmpty() || s.declared().deleting())
                && obstacle(s, node).filter(Refusal::lasting).isPresent();
    }

    /** Returns whether the group waits for heartbeats, which trigger no reconciliation. */
    public static boolean needsPolling(Situation s) {
        return s.quorum().yes() && s.record().claim().map(Claim::node).flatMap(s::node)
                .filter(node -> applies(s, node) && awaitsHeartbeats(s, node)).isPresent();
    }

    /** Kubelets that stop or return together do not do so in the same second. Until they all have, one of them looks like the only one. */
    private static boolean awaitsHeartbeats(Situation s, ObservedNode failed) {
        return !Quorum.of(s.state(), s.list(), name -> isUnaffected(s, s.state().node(name), failed)).yes();
    }

    private static boolean isUnaffected(Situation s, ObservedNode other, ObservedNode failed) {
        var silence = other.heartbeat().unrenewedFor().minus(other.heartbeat().slack());
        var maxSilence = silence.compareTo(RENEWAL_INTERVAL) > 0 ? silence : RENEWAL_INTERVAL;
        var renewedSince = !s.lost(failed.name()) || failed.silent(maxSilence.plus(MISSED_RENEWAL));
        return s.online(other.name()) && renewedSince
                && other.record().filter(r -> r.recovery() == NodeRecord.Recovery.UP
                        && !r.since().plus(s.state().downAfter()).isAfter(s.state().now())).isPresent();
    }

    /** A seal freezes every pod of the epoch, so it is requested only after the claim is released and all of them are deleted. */
    public static List<Step> steps(Situation s) {
        if (s.record().held().isPresent() || s.state().agents().seal().requested()
                || Lists.any(s.record().unsettled(), i -> !s.pod(i).map(ObservedPod::deleted).orElse(true))) {
            return List.of();
        }
        return s.record().claim().map(Claim::node).flatMap(s::node)
                .filter(node -> applies(s, node) && !Lists.any(s.record().unsettled(), s::halted)
                        && obstacle(s, node).isEmpty())
                .<Step>map(node -> new Step.AskSeal(s.record().mandate().orElseThrow().config().orElseThrow(),
                        "the other nodes stop voting for " + node.name() + " because its kubelet cannot stop the pods"))
                .stream().toList();
    }
}
