package io.quorate.core.report;

import io.quorate.core.owners.DeletedOwners;
import io.quorate.core.owners.Quorum;
import io.quorate.core.owners.Situation;
import io.quorate.core.record.Claim;
import io.quorate.core.record.Evidence;
import io.quorate.core.record.Lists;
import io.quorate.core.report.Report.Answer;
import io.quorate.core.report.Report.Condition;
import io.quorate.core.rules.NextPod;
import io.quorate.core.rules.OwnerChange;
import io.quorate.core.rules.StartBlockers;
import io.quorate.core.spec.Declaration;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.step.Refusal;
import io.quorate.core.voting.VotingConfig;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Whether the group would outlive the loss of any one owner without a person, and if not, of which. */
final class ReadyToFailOver {

    private static final String TYPE = "ReadyToFailOver";

    private ReadyToFailOver() {}

    static Condition condition(Situation s) {
        var active = s.record().held().map(Claim::node);
        if (active.isEmpty()) {
            return new Condition(TYPE, Answer.FALSE, "NotActive", "");
        }
        if (s.declared().run() != Declaration.Run.ALWAYS) {
            return new Condition(TYPE, Answer.FALSE,
                    s.declared().run() == Declaration.Run.PAUSED ? "Paused" : "Stopped",
                    "spec.run is not Always: nothing is moved");
        }
        var pending = OwnerChange.refusal(s);
        if (pending.isPresent()) {
            return new Condition(TYPE, Answer.FALSE, pending.get().reason(), pending.get().message());
        }
        if (!s.quorum().yes()) {
            return new Condition(TYPE, Answer.FALSE, "NotQuorate", s.quorum().words());
        }
        var fatal = s.quorum().spare()
                ? List.<String>of()
                : Lists.filter(s.list(), n -> !Quorum.without(s.state(), s.list(), n).yes());
        if (!fatal.isEmpty()) {
            return new Condition(TYPE, Answer.FALSE, "NoMargin",
                    "the loss of " + String.join(" or ", fatal) + " would cost the quorum"
                            + DeletedOwners.remedy(s).map(r -> "; " + r).orElse(""));
        }
        var then = s.without(active.get());
        var inTheWay = StartBlockers.afterwards(then);
        if (inTheWay.isPresent()) {
            return blocked(then, active.get(), inTheWay.get());
        }
        var refusing = s.state().surroundings().refusing();
        if (refusing.isPresent()) {
            return new Condition(TYPE, Answer.FALSE, NextPod.REFUSED, "if " + active.get()
                    + " were lost, the next pod would be refused: " + refusing.get());
        }
        var node = s.state().node(active.get());
        return proof(s, node).map(p -> new Condition(TYPE, Answer.TRUE, "SuccessorReady",
                "next: " + then.successor().orElse("") + ", once " + node.name() + p))
                .orElseGet(() -> new Condition(TYPE, Answer.FALSE, "NoFencing", "if " + active.get()
                        + " were lost, only a person could say that it is off: " + remedy(node.fencer()) + votes(s)));
    }

    private static Condition blocked(Situation then, String active, Refusal refusal) {
        var lost = "if " + active + " were lost, ";
        return refusal.reason().equals(StartBlockers.NO_OWNER)
                ? new Condition(TYPE, Answer.FALSE, "NoSuccessor", lost + "nobody could follow: "
                        + StartBlockers.barred(Lists.filter(then.owners(), o -> !o.node().equals(active))))
                : new Condition(TYPE, Answer.FALSE, refusal.reason(),
                        lost + "the group could not start: " + refusal.message());
    }

    private static String remedy(ObservedNode.Fencer fencer) {
        return switch (fencer) {
            case BROKEN -> "its FencingMethod is not Ready; kubectl get fencingmethods -o wide says why";
            case PERSON -> "its FencingMethod waits for one; declare another that does not";
            case NOTHING, METHOD -> "declare a FencingMethod that selects it";
        };
    }

    /** How the agents of its nodes could prove it. */
    private static String votes(Situation s) {
        var testimony = s.state().surroundings().testimony();
        if (Lists.any(s.record().unsettled(),
                i -> s.record().mandate().filter(m -> m.guards(i)).isPresent() && !s.guarded(i))) {
            return "; or add SelfFenced to spec.fencing.evidence" + (s.state().surroundings().shared().isEmpty()
                    ? ": then agents can prove it"
                    : ", if writes that arrive late do no harm to its shared volumes");
        }
        if (!testimony.allAgentsAvailable()) {
            return testimony.unavailableAgents().isEmpty()
                    ? ""
                    : "; or see to the agent on " + String.join(", ", new TreeSet<>(testimony.unavailableAgents().keySet()))
                            + ": kubectl get pods -A -o wide -l app.kubernetes.io/name=quorate,app.kubernetes.io/component=agent";
        }
        if (s.record().withoutVotes()) {
            return "; or open the UDP port agent.port between its nodes, whose agents do not get each other's votes,"
                    + " and see that these are of the same version";
        }
        if (s.list().size() < VotingConfig.MIN_VOTERS) {
            return "; or list a third node: then agents can prove it";
        }
        return testimony.podHasAgentVolume()
                ? ""
                : "; or delete its pod once: the next one has votes to lose, by which agents can prove it";
    }

    /** What would prove by itself that all has stopped there, if nothing were heard of the node any more. */
    private static Optional<String> proof(Situation s, ObservedNode node) {
        var without = withoutVotes(s, node);
        return s.guarded(node)
                ? Optional.of(" has lost its votes; if only the API server does not reach it, once "
                        + without.map(w -> node.name() + w).orElse("a person has switched it off"))
                : without;
    }

    private static Optional<String> withoutVotes(Situation s, ObservedNode node) {
        if (node.fencer() == ObservedNode.Fencer.METHOD && s.declared().accepts(Evidence.Kind.NodeFenced)) {
            return Optional.of(" is fenced");
        }
        if (s.declared().accepts(Evidence.Kind.Unfenced)) {
            return Optional.of(" is silent");
        }
        return s.declared().accepts(Evidence.Kind.NodeDeleted)
                ? Optional.of("'s Node object is gone")
                : Optional.empty();
    }
}
