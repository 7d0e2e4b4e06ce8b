package io.quorate.core.owners;

import io.quorate.core.reason.Reason;
import io.quorate.core.reason.Remedy;
import io.quorate.core.record.Lists;
import io.quorate.core.record.NodeRecord;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.step.Refusal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Reports owners whose Node object has been deleted. A machine that was only powered off registers again by itself. One
 * that was replaced under another name does not, so the user must edit {@code spec.nodes}, or add nodes to the pool.
 */
public final class DeletedOwners {

    /**
     * How long a Node must be missing before it counts as deleted. Users also delete a Node to have it register again.
     */
    private static final Duration DELETION_GRACE = Duration.ofMinutes(5);

    private DeletedOwners() {}

    private static List<String> deletedOwners(Situation s) {
        return Lists.filter(s.declared().nodes(), n -> isDeleted(s, s.state().node(n)));
    }

    private static boolean isDeleted(Situation s, ObservedNode node) {
        if (node.exists()) {
            return false;
        }
        var since = node.record().filter(r -> r.recovery() == NodeRecord.Recovery.DOWN).map(NodeRecord::since)
                .orElse(s.record().since());
        return !since.plus(DELETION_GRACE).isAfter(s.state().now());
    }

    /** Returns the advice for the user, or empty if no owner is deleted. */
    public static Optional<String> remedy(Situation s) {
        var deleted = deletedOwners(s);
        if (s.declared().pool().isPresent()) {
            return Optional.of(s).filter(_ -> !deleted.isEmpty() && OwnerSelection.applies(s)).map(SelectionStatus::of)
                    .filter(status -> !status.complete()).map(SelectionStatus::message);
        }
        return deleted.isEmpty()
                ? Optional.empty()
                : Optional.of((Lists.any(deleted, s.declared()::votesOnly) ? "The spec lists " : "spec.nodes lists ")
                        + String.join(" and ", deleted) + (deleted.size() == 1
                                ? ", which does not exist. Replace it with an existing node."
                                : ", which do not exist. Replace them with existing nodes."));
    }

    /** Returns why the group could not reach quorum even with all remaining owners online, if that is so. */
    public static Optional<Refusal> quorumImpossible(Situation s) {
        if (!s.quorum().no()) {
            return Optional.empty();
        }
        var deleted = deletedOwners(s);
        if (deleted.isEmpty() || !Quorum.of(s.state(), s.declared().nodes(), n -> !deleted.contains(n)).no()) {
            return Optional.empty();
        }
        var steps = s.declared().pool().isPresent() ? List.<Remedy>of() : List.of(replace(s, deleted));
        return remedy(s).map(r -> Refusal.of("Start", Reason.OwnersGone, "Quorum cannot be restored automatically. " + r
                + steps.stream().map(step -> " Run " + step.quoted() + " with a node name in place of each NODE.")
                        .collect(Collectors.joining()))
                .advising(steps));
    }

    private static Remedy replace(Situation s, List<String> deleted) {
        var voters = s.declared().quorum().voters();
        return new Remedy("Replace the deleted nodes, with a node name in place of each NODE",
                s.declared().kubectl().run("patch rg " + s.declared().name() + " --type=merge -p '{\"spec\":{\"nodes\":"
                        + placeholders(s.declared().hosts(), deleted)
                        + (voters.isEmpty() ? "" : ",\"quorum\":{\"voters\":" + placeholders(voters, deleted) + "}")
                        + "}}'"));
    }

    private static String placeholders(List<String> nodes, List<String> deleted) {
        return nodes.stream().map(n -> "\"" + (deleted.contains(n) ? "NODE" : n) + "\"")
                .collect(Collectors.joining(",", "[", "]"));
    }
}
