package io.quorate.core.rules;

import io.quorate.core.owners.Situation;
import io.quorate.core.proof.Remedies;
import io.quorate.core.reason.Reason;
import io.quorate.core.record.Lists;
import io.quorate.core.record.ReleaseReason;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.step.Refusal;
import java.util.Optional;

/**
 * Whether the claimed node is left because it does not serve any more. It is left only if that helps: what is stopped
 * there must be able to start elsewhere, so there has to be a next owner, and a way to prove the stop.
 */
public final class Failover {

    private static final String UNLISTED = " is no longer in spec.nodes, but the group stays there until it can start"
            + " elsewhere. Make an owner available, or add the node to spec.nodes again. ";

    private Failover() {}

    /** Why the node ought to be left; empty while it serves, or may yet. */
    public static Optional<ReleaseReason> due(Situation s, ObservedNode node) {
        if (!s.mayRun(node.name())) {
            return Optional.of(ReleaseReason.OwnerRemoved);
        }
        return switch (s.state().standing(node.name())) {
            case SILENT, APART -> Optional.of(ReleaseReason.NodeSilent);
            case NO_NODE -> Optional.of(ReleaseReason.NodeMissing);
            case NOT_READY -> Optional.of(ReleaseReason.NotReady);
            case ONLINE, SUSPECT, UNPROVEN, MASS_SILENCE -> Optional.empty();
        };
    }

    /** Why it is not left nevertheless, and what would help. */
    static Optional<Refusal> bar(Situation s, ObservedNode node) {
        var owner = s.mayRun(node.name());
        if (ClaimReview.idle(s)) {
            return s.successor().isPresent() || !owner
                    ? Optional.empty()
                    : refuse(node, Reason.NoEligibleOwner, StartBlockers.nobody(s));
        }
        // What runs on a node that answers serves on as long as the group could not start elsewhere at once. Of a lost one
        // the stop is proven meanwhile, unless nothing could follow before somebody changes something.
        var inTheWay = s.lost(node.name())
                ? StartBlockers.after(s, node.name()).filter(Refusal::lasting)
                : ClaimReview.inTheWay(s);
        if (inTheWay.isPresent()) {
            return refuse(node, inTheWay.get().reason(),
                    (owner ? "" : "Node " + node.name() + UNLISTED) + inTheWay.get().message())
                    .map(r -> r.advising(inTheWay.get().remedies()));
        }
        return owner ? missingProof(s, node) : Optional.empty();
    }

    /** Returns why the instances on a failed node cannot be expected to be proven stopped yet. */
    public static Optional<Refusal> missingProof(Situation s, ObservedNode node) {
        var open = Lists.filter(StopOutlook.on(s, node.name()), outlook -> !outlook.justifiesRelease());
        if (open.isEmpty()) {
            return Optional.empty();
        }
        if (open.stream().allMatch(outlook -> outlook.has(ProofRoute.REVOCATION))) {
            return Revocation.obstacle(s, node).map(r -> r.to("Failover from " + node.name()));
        }
        if (open.stream().allMatch(outlook -> outlook.has(ProofRoute.CONNECTING_VOTERS))) {
            return Optional.of(Refusal.passing("Failover from " + node.name(), Reason.Settling,
                    "The operator has a new leader, which waits for the agents of the other nodes to connect. No action is needed."));
        }
        return refuse(node, Reason.EvidenceMissing, s.lost(node.name())
                ? remedy(s)
                : "Node " + node.name() + " is not Ready and cannot be fenced. Check its kubelet, or power off "
                        + node.name() + ".");
    }

    /** The same for what is told: only where nothing else keeps the group from moving. */
    public static Optional<Refusal> refusal(Situation s) {
        return s.record().held().map(c -> s.state().node(c.node())).filter(n -> due(s, n).isPresent())
                .filter(n -> s.isManaged() && OwnerChange.refusal(s).isEmpty() && Adoption.node(s).isEmpty())
                .flatMap(n -> bar(s, n));
    }

    private static String remedy(Situation s) {
        return s.record().unsettled().stream().filter(i -> !s.revocable(i)).findFirst()
                .map(i -> Remedies.of(s, i).message()).orElseThrow();
    }

    private static Optional<Refusal> refuse(ObservedNode node, Reason reason, String message) {
        return Optional.of(Refusal.of("Failover from " + node.name(), reason, message));
    }
}
