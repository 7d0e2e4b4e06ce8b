package io.quorate.core.rules;

import io.quorate.core.owners.Situation;
import io.quorate.core.proof.Fencing;
import io.quorate.core.proof.Remedies;
import io.quorate.core.record.Instance;
import io.quorate.core.record.Lists;
import io.quorate.core.state.ObservedNode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * How the stop of an instance can be proven, and whether that needs a person. Rules, conditions, requeue times and forecasts all read
 * this. It only predicts: {@code Settlement} alone accepts evidence.
 *
 * @param routes the open routes, the fastest first. They run in parallel, and the first proof counts
 */
public record StopOutlook(List<ProofRoute> routes) {

    private static final List<ProofRoute> ALL = List.of(ProofRoute.values());

    /** Returns the outlook of an instance that is not proven stopped. */
    public static StopOutlook of(Situation s, Instance instance) {
        var node = s.node(instance.node());
        // Every route begins with the deletion of the pod, and Quorate leaves some deletions to a person.
        var awaitsDeletion = (s.isDown(instance.node()) || s.replaced(instance)) && !s.revocable(instance)
                && Remedies.undeleted(s, instance);
        var routes = node.map(n -> Lists.filter(ALL, route -> !awaitsDeletion && route.isOpen(s, instance, n)))
                .orElseGet(() -> s.pod(instance)
                        .map(_ -> s.revocable(instance) ? ProofRoute.NEVER_BOUND : ProofRoute.IMPAIRED_KUBELET).stream()
                        .toList());
        return new StopOutlook(routes);
    }

    /** Returns when time alone changes the outlook: the kubelet's time to stop the deleted pod ends. */
    public static Optional<Instant> deadline(Situation s, Instance instance) {
        return s.node(instance.node()).filter(n -> !n.exists() || s.answers(n.name()))
                .flatMap(_ -> Fencing.deadline(s, instance));
    }

    /** Returns the outlook of each instance that may be running on the node. */
    static List<StopOutlook> on(Situation s, String node) {
        return s.record().unsettled(i -> i.node().equals(node)).stream().map(i -> of(s, i)).toList();
    }

    /** Returns the outlook that the group's instances on the node would have if it lost power. */
    public static StopOutlook ifLost(Situation s, ObservedNode node) {
        return new StopOutlook(Lists.filter(ALL, route -> route.coversLoss(s, node)));
    }

    public boolean has(ProofRoute route) { return routes.contains(route); }

    public boolean needsPerson() {
        return !Lists.any(routes, route -> route != ProofRoute.MANUAL_FENCE && route != ProofRoute.OBSTRUCTED_SEAL);
    }

    /** Returns whether proof is likely enough to release the claim for it. A revocation has further conditions of its own. */
    boolean justifiesRelease() {
        return Lists.any(routes, route -> switch (route) {
            case NEVER_BOUND, KUBELET, SEAL, FENCE, UNFENCED, NODE_DELETION, REPLACEMENT, DECLARATION, OBSTRUCTED_SEAL,
                    MANUAL_FENCE ->
                true;
            case REVOCATION, IMPAIRED_KUBELET, CONNECTING_VOTERS -> false;
        });
    }
}
