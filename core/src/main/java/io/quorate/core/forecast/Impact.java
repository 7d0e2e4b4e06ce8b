package io.quorate.core.forecast;

import io.quorate.core.forecast.Outcome.Result;
import io.quorate.core.owners.Capacity;
import io.quorate.core.owners.Constraints;
import io.quorate.core.owners.Owner;
import io.quorate.core.owners.Situation;
import io.quorate.core.reason.Reason;
import io.quorate.core.record.Allocation;
import io.quorate.core.record.Claim;
import io.quorate.core.record.Lists;
import io.quorate.core.record.ReleaseReason;
import io.quorate.core.rules.ProofRoute;
import io.quorate.core.rules.StopOutlook;
import io.quorate.core.spec.Declaration;
import io.quorate.core.spec.FailoverPolicy;
import io.quorate.core.state.GroupState;
import io.quorate.core.state.NextPods;
import io.quorate.core.state.ObservedNode;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/** What an outage does to one group by itself: whether it keeps its quorum, whether it has to leave its node, and whether it may. */
final class Impact {

    private final Baseline baseline;
    private final Outage outage;
    private final boolean apiSurvives;
    /** The nodes are hit, and the group has not reacted yet. */
    private final Situation hit;
    private final String from;

    Impact(Baseline baseline, Outage outage, boolean apiSurvives) {
        this.baseline = baseline;
        this.outage = outage;
        this.apiSurvives = apiSurvives;
        var state = baseline.state();
        var nodes = new HashMap<>(state.nodes());
        nodes.replaceAll((name, node) -> outage.lost().contains(name)
                ? node.silentFor(state.grace())
                : outage.drained().contains(name) ? node.asCordoned() : node);
        hit = Situation.of(baseline.withQuorumAnswers().apply(state.withNodes(nodes)));
        from = hit.record().held().map(Claim::node).orElse("");
    }

    String key() { return baseline.key(); }

    Declaration declared() { return hit.declared(); }

    String from() { return from; }

    boolean isLost() { return outage.lost().contains(from); }

    boolean blocksDrain() { return baseline.blocksDrain() && !isLost(); }

    /** Returns whether the operator may see the group differently, so that it could go to any of its nodes. */
    boolean isInDoubt() {
        return baseline.doubt().isPresent();
    }

    /** Returns the nodes that the group may run on and that the outage leaves alone. */
    List<String> remainingHosts() {
        return Lists.filter(hit.list(), node -> hit.mayRun(node) && !outage.hits(node));
    }

    Outcome outcome(Result result, List<String> to, String why) { return new Outcome(key(), result, from, to, why); }

    /** Returns the outcome of a group that does not look for another node. */
    Optional<Outcome> withoutMove() {
        if (isInDoubt() && !outage.hits(from)) {
            return result(Result.Unknown, baseline.doubt().orElseThrow());
        }
        if (!isInDoubt() && hit.record().unsettled().isEmpty()) {
            return hit.quorum().no() && declared().run() == Declaration.Run.ALWAYS
                    ? result(Result.StaysDown, "Its next pod cannot start without quorum. " + hit.quorum().words())
                    : result(Result.NotRunning, "The group runs no pod now.");
        }
        if (outage.hits(from)) {
            return apiSurvives
                    ? Optional.empty()
                    : result(Result.StaysDown, "The API server fails too, so nothing can start elsewhere.");
        }
        if (hit.quorum().no() && (hit.halt().isPresent() || losesVotes())) {
            return result(Result.StaysDown, "It is stopped without quorum. " + hit.quorum().words());
        }
        if (losesVotes()) {
            return result(Result.Unknown,
                    "It keeps its quorum, but not the majority of the agents' votes, so its pods are frozen and replaced.");
        }
        var quorum = hit.quorum();
        return result(Result.RunsOn, quorum.summary() + " votes"
                + (!quorum.yes()
                        ? ". Without quorum it cannot restart or move."
                        : quorum.spare() || quorum.needed() == 0 ? "." : ", no margin left."));
    }

    private Optional<Outcome> result(Result result, String why) { return Optional.of(outcome(result, List.of(), why)); }

    private boolean losesVotes() {
        return hit.guarded(hit.state().node(from)) && hit.record().currentConfig()
                .filter(config -> !config.isMajority(Lists.filter(config.voters(), hit::canVote))).isPresent();
    }

    /** Returns the capacity that the group frees on a healthy node because it is suspended. */
    Optional<Occupant> released() {
        return isInDoubt() || outage.hits(from) || hit.halt().isEmpty()
                ? Optional.empty()
                : allocation().map(a -> new Occupant(from, a));
    }

    private Optional<Allocation> allocation() {
        return hit.node(from).flatMap(ObservedNode::record).flatMap(record -> record.allocationOf(declared().uid()));
    }

    /** Returns the group as it would occupy another node. */
    Occupant on(String node) {
        return new Occupant(node, new Allocation(key(), declared().uid(), hit.record().epoch() + 1,
                Capacity.askedNext(hit.state()), Constraints.apart(hit.state())));
    }

    /** Returns the state once the group's pods are proven stopped, and their replacements wait at the gate. */
    GroupState vacated() {
        return hit.leaving(from, isLost() ? ReleaseReason.NodeSilent : ReleaseReason.Cordoned).state();
    }

    /** Returns what proves the stop without a person, as a sentence. */
    Optional<String> proof() {
        return outlook().routes().stream().findFirst().flatMap(route -> switch (route) {
            case KUBELET -> Optional.of("Its kubelet confirms the stop.");
            case REVOCATION, SEAL -> Optional.of("The agents' votes prove the stop.");
            case FENCE -> Optional.of("A fence of " + from + " proves the stop.");
            case UNFENCED -> Optional.of("It accepts the evidence Unfenced.");
            case NODE_DELETION, NEVER_BOUND, REPLACEMENT, DECLARATION, IMPAIRED_KUBELET, CONNECTING_VOTERS,
                    OBSTRUCTED_SEAL, MANUAL_FENCE ->
                Optional.empty();
        });
    }

    private StopOutlook outlook() {
        return isLost()
                ? StopOutlook.ifLost(hit, hit.state().node(from))
                : new StopOutlook(List.of(ProofRoute.KUBELET));
    }

    private boolean isProvenByVotes() { return StopOutlook.ifLost(hit, hit.state().node(from)).has(ProofRoute.SEAL); }

    boolean needsPerson() { return !isInDoubt() && outlook().needsPerson(); }

    /** Returns what the preflight check has found against the next pod. */
    Optional<String> startObstacle() {
        return Lists.find(hit.state().surroundings().nextPods().risks(), NextPods.Risk::preventsMoves)
                .map(NextPods.Risk::message);
    }

    /** Returns why the group might not start on a node that is eligible. */
    Optional<String> risk() {
        return baseline.doubt().or(() -> baseline.risk().apply(outage)).or(
                () -> hit.state().surroundings().nextPods().risks().stream().findFirst().map(NextPods.Risk::message))
                .or(() -> blocksDrain() && hit.successor().isEmpty()
                        ? Lists.find(hit.owners(), owner -> owner.reason() == Reason.NodeUnhealthy).map(Owner::message)
                        : Optional.empty())
                .or(() -> proof().isPresent()
                        ? Optional.empty()
                        : Optional.of("It moves only if the Node object of " + from + " is deleted."));
    }

    /** Returns whether another node of its pool may become an owner. */
    boolean mayGetNewOwner() {
        return declared().pool().isPresent() && hit.quorum().yes() && declared().run() == Declaration.Run.ALWAYS
                && declared().failover().kind() != FailoverPolicy.Kind.NEVER;
    }

    /** Returns the node on which groups of a lower priority leave capacity for this one. */
    Optional<String> reservedNode() {
        if (!outage.hits(from)) {
            return Optional.empty();
        }
        return declared().pool().isPresent()
                ? Situation.of(vacated()).successor()
                : Lists.find(remainingHosts(), node -> hit.online(node) && !hit.state().node(node).cordoned());
    }

    /** Returns whether the operator notices this group's failure no later than the other's, and so before that one can start. */
    boolean failsBefore(Impact other) {
        return outage.hits(from) && from.equals(other.from)
                && hit.state().grace().compareTo(other.hit.state().grace()) <= 0
                && (isProvenByVotes() || !other.isProvenByVotes());
    }

    /** Returns whether the other group is certain to leave capacity for this one on the node. */
    boolean outranks(Impact other, String node) {
        return declared().priority() > other.declared().priority() && failsBefore(other) && !other.isInDoubt()
                && reservedNode().equals(Optional.of(node))
                && allocation().filter(held -> on(node).allocation().requests().entrySet().stream()
                        .allMatch(asked -> asked.getKey().equals(Allocation.PODS)
                                || held.demand(asked.getKey()) == asked.getValue())
                        && !held.requests().isEmpty()).isPresent();
    }
}
