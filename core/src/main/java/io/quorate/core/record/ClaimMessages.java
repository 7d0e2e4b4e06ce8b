package io.quorate.core.record;

import io.quorate.core.reason.Reason;
import java.util.Map;

/** The event texts for a new or a released claim. Each ends with the reason that the record stores. */
public final class ClaimMessages {

    private static final Map<Reason, String> START_CAUSES = Map.of(
            Reason.FirstEligibleOwner, " because it is the first eligible owner",
            Reason.QuorumRestored, " because quorum is restored",
            Reason.RunAlways, " because spec.run is Always again",
            Reason.VotersChanged, " because the set of voting nodes has changed");

    private ClaimMessages() {}

    public static String claimed(Decision decision) {
        return action(decision) + " under epoch " + decision.epoch() + cause(decision) + " (" + decision.reason()
                + ").";
    }

    public static String released(Claim claim) {
        return "The group released its claim on " + claim.node()
                + claim.left().map(why -> because(why, claim.node())).orElse("") + " (" + claim.reason()
                + ").";
    }

    private static String action(Decision decision) {
        var route = decision.from().equals(decision.to())
                ? ""
                : " from " + decision.from() + " to " + decision.to();
        var restart = "Restarting the group on " + decision.to();
        return switch (decision.action()) {
            case Start -> "Starting the group on " + decision.to();
            case Resume -> "Resuming the group on " + decision.to();
            case Adopt, Rebuild -> "Claiming " + decision.to() + " without a restart";
            case Failover -> route.isEmpty() ? restart : "Failing over" + route;
            case Failback -> "Failing back" + route;
            case Move -> route.isEmpty() ? restart : "Moving the group" + route;
        };
    }

    /** Empty for a reason that another version has stored. */
    public static String cause(Decision decision) {
        return Reason.parse(decision.reason()).map(START_CAUSES::get)
                .or(() -> decision.left().map(why -> because(why, decision.from()))).orElse("");
    }

    private static String because(ReleaseReason reason, String node) {
        var cause = switch (reason) {
            case QuorumLost -> "quorum was lost";
            case Stopped -> "spec.run is Stopped";
            case NodeSilent -> node + " stopped responding";
            case NodeMissing -> "the Node object " + node + " was deleted";
            case NotReady -> node + " was not Ready for the whole grace period";
            case MachineReplaced -> "a different machine took the name " + node;
            case OutOfService -> node + " was tainted as out of service";
            case Fenced -> "a fence was requested for " + node;
            case RunsAlready -> "a pod that never passed the scheduling gate is already running";
            // The reason in parentheses says it all.
            case Rebuilt, GroupDeleted -> "";
            case Unschedulable -> "a pod could not be scheduled on " + node;
            case ApplicationFailures -> "the application failed too often on " + node;
            case StartTimeout -> "a pod did not become ready in time on " + node;
            case InstanceNotReady -> "a pod was not ready for too long on " + node;
            case OwnerRemoved -> node + " was removed from spec.nodes";
            case Cordoned -> node + " was cordoned";
            case Remediation -> "a remediation was about to reboot or power off " + node;
            case NodeUnhealthy -> node + " had an unhealthy condition";
            case Relocation -> "a Relocation requested a move";
            case FollowsGroup -> "it must run on the same node as another group";
            case GroupIsThere -> "it must not share " + node + " with another group";
            case Failback -> "an owner earlier in spec.nodes became available";
        };
        return cause.isEmpty() ? "" : " because " + cause;
    }
}
