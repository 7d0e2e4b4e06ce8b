package io.quorate.core.report;

import io.quorate.core.owners.DeletedOwners;
import io.quorate.core.owners.Quorum;
import io.quorate.core.owners.Situation;
import io.quorate.core.proof.Remedies;
import io.quorate.core.reason.Reason;
import io.quorate.core.record.Claim;
import io.quorate.core.record.Lists;
import io.quorate.core.record.Sentences;
import io.quorate.core.report.Report.Condition;
import io.quorate.core.rules.OwnerChange;
import io.quorate.core.rules.ProofRoute;
import io.quorate.core.rules.StartBlockers;
import io.quorate.core.rules.StopOutlook;
import io.quorate.core.spec.Declaration;
import io.quorate.core.spec.QuorumPolicy;
import io.quorate.core.state.NextPods;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.step.Refusal;
import io.quorate.core.voting.VotingConfig;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Whether the group would outlive the loss of any one owner without a person, and if not, of which.
 *
 * @param nextNode see {@link Report#nextNode}
 */
record ReadyToFailOver(Condition condition, Optional<String> nextNode) {

    private static final ConditionType TYPE = ConditionType.ReadyToFailOver;

    static ReadyToFailOver of(Situation s) {
        var active = s.record().held().map(Claim::node);
        var leavingFor = FailoverProgress.nextNode(s);
        if (active.isEmpty()) {
            return new ReadyToFailOver(TYPE.no(Reason.NotActive,
                    leavingFor.map(n -> "The group starts next on " + n + ".").orElse("")), leavingFor);
        }
        var impossible = groupObstacle(s, active.get());
        if (impossible.isPresent()) {
            return new ReadyToFailOver(impossible.get(), leavingFor);
        }
        var then = s.without(active.get());
        return StartBlockers.afterwards(then)
                .map(refusal -> new ReadyToFailOver(blocked(then, active.get(), refusal), Optional.empty()))
                .orElseGet(() -> new ReadyToFailOver(withSuccessor(s, then, s.state().node(active.get())),
                        then.successor()));
    }

    /** Returns what prevents a failover whichever owner would be next. */
    private static Optional<Condition> groupObstacle(Situation s, String active) {
        if (s.declared().run() != Declaration.Run.ALWAYS) {
            return Optional.of(TYPE.no(s.declared().run() == Declaration.Run.PAUSED ? Reason.Paused : Reason.Stopped,
                    "The group does not fail over because spec.run is not Always."));
        }
        var pending = OwnerChange.refusal(s);
        if (pending.isPresent()) {
            return Optional.of(TYPE.no(pending.get().reason(), pending.get().message()));
        }
        if (!s.quorum().yes()) {
            return Optional.of(TYPE.no(Reason.NotQuorate, s.quorum().words()));
        }
        var missing = s.state().surroundings().nextPods().risk(Reason.DependencyMissing);
        if (missing.isPresent()) {
            return Optional.of(TYPE.no(Reason.DependencyMissing, Sentences
                    .join("The next pod could not start, so Quorate makes no planned move.", missing.get().message())));
        }
        var fatal = s.quorum().spare()
                ? List.<String>of()
                : Lists.filter(s.list(), n -> !Quorum.without(s.state(), s.list(), n).yes());
        if (!fatal.isEmpty()) {
            return Optional.of(TYPE.no(Reason.NoMargin,
                    "The group would lose quorum if " + String.join(" or ", fatal) + " failed."
                            + DeletedOwners.remedy(s).map(r -> " " + r).orElse("") + twoNodes(s)));
        }
        if (s.state().surroundings().vitalToControlPlane().contains(active)) {
            return Optional.of(TYPE.no(Reason.ControlPlaneAtRisk, "If " + active
                    + " failed, the API server would fail with it, and nothing could start elsewhere. Run the group on another node,"
                    + " or give the control plane three nodes."));
        }
        return Optional.empty();
    }

    private static Condition withSuccessor(Situation s, Situation then, ObservedNode node) {
        var refusing = s.state().surroundings().refusing();
        if (refusing.isPresent()) {
            return TYPE.no(Reason.PodRefused,
                    "If " + node.name() + " failed, the API server would reject the replacement pod: "
                            + refusing.get());
        }
        var outlook = StopOutlook.ifLost(s, node);
        if (!outlook.needsPerson()) {
            return promise(s, then, node, proof(node.name(), outlook.routes()));
        }
        return awaitsAgent(s)
                ? TYPE.unknown(Reason.Starting, "The agent on " + node.name()
                        + " has not reported yet whether it can self-fence the group's pods.")
                : TYPE.no(Reason.NoFencing, "If " + node.name() + " failed, an administrator would have to confirm"
                        + " that it is powered off. " + remedy(node.fencer()) + votes(s, node)
                        + (s.state().agents().seal().isObstructed() ? " " + Remedies.sealObstacles(s) : ""));
    }

    private static Condition promise(Situation s, Situation then, ObservedNode node, String proof) {
        var successor = then.successor().orElse("");
        var risks = successor.isEmpty()
                ? List.<NextPods.Risk>of()
                : FailoverRisks.of(s, node, s.state().node(successor));
        var start = Sentences.join(
                "If " + node.name() + " fails, the group " + (risks.isEmpty() ? "starts on " : "tries ") + successor
                        + " once " + proof + ".",
                StorageAdvice.reset(s, node.name()));
        if (!risks.isEmpty()) {
            return TYPE.unknown(risks.getFirst().reason(),
                    Sentences.join(start, Sentences.join(risks.stream().map(NextPods.Risk::message).toList())));
        }
        return TYPE.yes(Reason.SuccessorReady, Sentences.join(start,
                FailoverRisks.choiceMayChange(then) ? "It may choose another owner if other groups move first." : ""));
    }

    /** The agent reports a pod, as guarded or not, only after the kubelet has mounted its volume. */
    private static boolean awaitsAgent(Situation s) {
        var agents = s.state().agents();
        return agents.availability().complete() && s.state().surroundings().podHasAgentVolume()
                && agents.pods().unguarded().isEmpty() && !s.record().withoutVotes()
                && s.state().surroundings().freezeLimits().runtimeClasses().isEmpty()
                && s.list().size() >= VotingConfig.MIN_VOTERS
                && Lists.any(s.record().unsettled(), i -> !s.record().guards(i) || StorageAdvice.awaitsWatchdog(s, i));
    }

    /** Returns the remedies for a group that needs both of its two nodes, or an empty text for any other group. */
    static String twoNodes(Situation s) {
        return s.list().size() == 2 && s.quorum().rule() == QuorumPolicy.Rule.MAJORITY && s.quorum().of() == 2
                ? " A group of two nodes needs both. Add a third node to spec.nodes or spec.quorum.voters, or set"
                        + " spec.quorum.witness to ControlPlane, or spec.quorum.rule to AtLeastOne."
                : "";
    }

    private static Condition blocked(Situation then, String active, Refusal refusal) {
        var lost = "If " + active + " failed, ";
        return refusal.reason() == Reason.NoEligibleOwner
                ? TYPE.no(Reason.NoSuccessor,
                        Sentences.join(lost + "no other owner could take over.",
                                StartBlockers.barred(Lists.filter(then.owners(), o -> !o.node().equals(active)))))
                : TYPE.no(refusal.reason(), lost + "the group could not start elsewhere. " + refusal.message());
    }

    private static String remedy(ObservedNode.Fencer fencer) {
        return switch (fencer) {
            case BROKEN -> "Its FencingMethod is not Ready. Run `kubectl get fencingmethods -o wide` to see why.";
            case PERSON -> "Its FencingMethod needs manual confirmation. Create another one that does not.";
            case NOTHING, METHOD -> "Create a FencingMethod that selects the node.";
        };
    }

    /** How the agents of its nodes could prove it. */
    private static String votes(Situation s, ObservedNode node) {
        var agents = s.state().agents().availability();
        var limits = s.state().surroundings().freezeLimits();
        if (!limits.runtimeClasses().isEmpty()) {
            return " The agents cannot prove the stop, because a pod has the RuntimeClass "
                    + Collections.min(limits.runtimeClasses().values())
                    + ", and freezing its cgroup may not stop a sandbox.";
        }
        var unaccepted = Lists.find(s.record().unsettled(), i -> s.record().guards(i) && !s.guarded(i));
        if (unaccepted.isPresent()) {
            return StorageAdvice.remedy(s, unaccepted.get());
        }
        if (!agents.unavailable().isEmpty()) {
            return " Or repair the agent on " + String.join(", ", new TreeSet<>(agents.unavailable().keySet()))
                    + ". To find its pod, run `kubectl get pods -A -o wide"
                    + " -l app.kubernetes.io/name=quorate,app.kubernetes.io/component=agent`.";
        }
        if (s.state().agents().seal().isObstructed()) {
            return " Or move the group, which gives it new votes.";
        }
        if (s.guarded(node)) {
            return " Or wait for the other voters: too few of them are online to seal the epoch.";
        }
        if (!agents.complete()) {
            return "";
        }
        if (s.record().withoutVotes()) {
            return " Or restore voting: the agents on the group's nodes do not receive"
                    + " each other's votes. Open the UDP port agent.port between the"
                    + " nodes, and check that the agents run the same version.";
        }
        if (s.list().size() < VotingConfig.MIN_VOTERS) {
            return " Or add a third node to spec.nodes or spec.quorum.voters, so that the agents can prove the stop.";
        }
        return s.state().surroundings().podHasAgentVolume()
                ? ""
                : " Or delete the pod once. It has no agent volume, so the agent"
                        + " cannot self-fence it; its replacement gets one.";
    }

    /** Describes the first route of {@link StopOutlook#ifLost}. */
    private static String proof(String node, List<ProofRoute> routes) {
        return routes.isEmpty() ? "an administrator has powered it off" : node + switch (routes.getFirst()) {
            case REVOCATION -> " has lost its votes. The other nodes also stop voting for it if only its kubelet fails";
            case SEAL -> " has lost its votes. If the node only loses its connection to the API server, the group"
                    + " fails over once " + proof(node, routes.subList(1, routes.size()));
            case FENCE -> " is fenced";
            case UNFENCED -> " has stopped sending heartbeats";
            case NODE_DELETION -> "'s Node object is deleted";
            case NEVER_BOUND, KUBELET, REPLACEMENT, DECLARATION, IMPAIRED_KUBELET, CONNECTING_VOTERS, OBSTRUCTED_SEAL,
                    MANUAL_FENCE ->
                throw new IllegalArgumentException(routes.toString());
        };
    }
}
