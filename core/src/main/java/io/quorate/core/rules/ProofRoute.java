package io.quorate.core.rules;

import io.quorate.core.owners.LateWrites;
import io.quorate.core.owners.Situation;
import io.quorate.core.proof.Fencing;
import io.quorate.core.record.Evidence;
import io.quorate.core.record.Instance;
import io.quorate.core.record.Lists;
import io.quorate.core.record.NodeRecord;
import io.quorate.core.state.NodeHealth;
import io.quorate.core.state.ObservedFence;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.state.ObservedNode.Fencer;
import io.quorate.core.state.ObservedPod;
import java.time.Duration;

/**
 * The ways in which the stop of an instance can come to be proven, the fastest first. A new kind of proof needs a constant here, a
 * rule that obtains it, and its acceptance in {@code Settlement}.
 */
public enum ProofRoute {
    /** The pod has no node yet, so its deletion is the proof. */
    NEVER_BOUND,
    /** A working kubelet stops the pod and reports that. */
    KUBELET,
    /** The kubelet has failed but its agent has not, so the other voters are asked to stop voting. */
    REVOCATION,
    /** The votes have expired, and the voters seal the epoch. */
    SEAL,
    /** A FencingMethod powers the node off. */
    FENCE,
    /** The group needs no proof from a lost node. */
    UNFENCED,
    /** The Node object is deleted, which the group accepts as proof. */
    NODE_DELETION,
    /** Another machine has the node's name, which the group accepts as proof. */
    REPLACEMENT,
    /** An administrator has already tainted the node, or confirmed that it is off. */
    DECLARATION,
    /** A kubelet that is neither healthy nor lost may still report the stop. */
    IMPAIRED_KUBELET,
    /** A new leader does not know yet whether the voters can seal the epoch. */
    CONNECTING_VOTERS,
    /** The votes have expired, but a voter that the seal needs reports an error. The seal is tried, and a person is called. */
    OBSTRUCTED_SEAL,
    /** A NodeFence is requested, but a person has to complete it: its method is manual, or has failed. */
    MANUAL_FENCE;

    /** When a node returns, its agent may report this much later than its kubelet. */
    private static final Duration AGENT_DELAY = Duration.ofSeconds(30);

    /** Returns whether the route would prove the stop without a person if the node lost power now. */
    boolean coversLoss(Situation s, ObservedNode node) {
        return switch (this) {
            case REVOCATION -> Revocation.isAvailable(s, node);
            // Only the agents' reports cover voters that are no longer owners.
            case SEAL -> s.guarded(node) && !s.state().agents().seal().isObstructed()
                    && (s.state().agents().seal().revocable() || s.record().mandate().orElseThrow()
                            .isSealQuorum(voter -> !voter.node().equals(node.name()) && s.canVote(voter)));
            case FENCE -> node.fencer() == Fencer.METHOD && s.declared().accepts(Evidence.Kind.NodeFenced);
            case UNFENCED -> s.declared().accepts(Evidence.Kind.Unfenced);
            case NODE_DELETION -> s.declared().accepts(Evidence.Kind.NodeDeleted);
            case NEVER_BOUND, KUBELET, REPLACEMENT, DECLARATION, IMPAIRED_KUBELET, CONNECTING_VOTERS, OBSTRUCTED_SEAL,
                    MANUAL_FENCE ->
                false;
        };
    }

    /** Returns whether the route leads to proof for this instance, once its pod is deleted. */
    boolean isOpen(Situation s, Instance instance, ObservedNode node) {
        var down = s.isDown(node.name());
        return switch (this) {
            case NEVER_BOUND -> s.revocable(instance);
            case KUBELET -> kubeletMayReport(s, instance) && (s.online(node.name()) || hasLostOnlyItsAgent(s, node)
                    || isBackFromReset(s, instance, node));
            case IMPAIRED_KUBELET -> kubeletMayReport(s, instance) && !s.online(node.name()) && !down;
            case REVOCATION -> Revocation.applies(s, node) && !Revocation.isStuck(s, node);
            case SEAL -> s.lost(node.name())
                    ? s.sealable(instance) && !OBSTRUCTED_SEAL.isOpen(s, instance, node)
                    : down && s.guarded(instance);
            case OBSTRUCTED_SEAL -> s.lost(node.name()) && s.sealable(instance) && !s.halted(instance)
                    && s.state().agents().seal().isObstructed();
            case CONNECTING_VOTERS ->
                s.lost(node.name()) && s.guarded(node) && s.state().agents().seal().votersConnecting();
            case FENCE -> isBeingFenced(s, instance, node)
                    || coversLoss(s, node) && willRequestFence(s, instance, node) && !hasFailedFence(instance, node);
            case MANUAL_FENCE -> willRequestFence(s, instance, node) && !FENCE.isOpen(s, instance, node);
            case UNFENCED -> down && coversLoss(s, node);
            case NODE_DELETION -> !node.exists() && coversLoss(s, node);
            case REPLACEMENT -> s.replacementIsEvidence(instance) && !Fencing.overdue(s, instance)
                    && s.pod(instance).filter(pod -> pod.deleted() || ClaimReview.canRestart(s)).isPresent();
            case DECLARATION -> down && !s.replaced(instance) && (isTainted(s, node) || isAttested(s, instance, node));
        };
    }

    private static boolean kubeletMayReport(Situation s, Instance instance) {
        return s.pod(instance).isPresent() && !s.replaced(instance) && !Fencing.overdue(s, instance);
    }

    /** The kubelet of a node that reboots quickly is back before the agent, and a seal no longer proves anything there. */
    private static boolean isBackFromReset(Situation s, Instance instance, ObservedNode node) {
        return LateWrites.wasWatchedBeforeReboot(s, instance) && !s.silent(node.name());
    }

    /** The kubelet has outlived the votes by so long that the node is neither losing power nor just returning. */
    private static boolean hasLostOnlyItsAgent(Situation s, ObservedNode node) {
        var state = s.state();
        return state.standing(node.name()) == NodeHealth.APART && node.heartbeat().renewedWithin(state.downAfter())
                && state.surroundings().votesFreeFor().compareTo(state.downAfter().plus(AGENT_DELAY)) >= 0
                && node.record().filter(r -> r.recovery() == NodeRecord.Recovery.UP)
                        .filter(r -> !r.since().plus(AGENT_DELAY).isAfter(state.now())).isPresent();
    }

    /** A node that is not down is fenced once its kubelet has missed the deadline for the stop. */
    private static boolean willRequestFence(Situation s, Instance instance, ObservedNode node) {
        var machineIsKnown = node.exists() ? !s.replaced(instance) : !instance.machine().bootId().isEmpty();
        return machineIsKnown && node.fenceable() && s.declared().accepts(Evidence.Kind.NodeFenced)
                && (s.isDown(node.name()) || kubeletMayReport(s, instance) || Fencing.needed(s, instance));
    }

    private static boolean isBeingFenced(Situation s, Instance instance, ObservedNode node) {
        return node.fencer() != Fencer.PERSON && s.pod(instance).map(ObservedPod::deleted).orElse(true)
                && Fencing.underWay(s, node, instance);
    }

    private static boolean hasFailedFence(Instance instance, ObservedNode node) {
        return Lists.any(node.fences(), f -> f.covers().contains(instance.podUid())
                && (f.state() == ObservedFence.State.FAILED || f.state() == ObservedFence.State.CONTRADICTED));
    }

    /** After the operator has reconnected, a taint takes effect when the node has been silent for the grace period again. */
    private static boolean isTainted(Situation s, ObservedNode node) {
        return s.declaredOff(s.stillDown(node.name()) ? node.silentFor(s.state().grace()) : node);
    }

    private static boolean isAttested(Situation s, Instance instance, ObservedNode node) {
        return s.declared().accepts(Evidence.Kind.Attested) && Lists.any(node.fences(),
                f -> f.kind() == Evidence.Kind.Attested && f.state() == ObservedFence.State.SUCCEEDED
                        && (!node.exists() || f.machine().bootId().equals(node.machine().bootId()))
                        && f.covers().contains(instance.podUid()));
    }
}
