package io.quorate.core.owners;

import io.quorate.core.record.Lists;
import io.quorate.core.record.NodeRecord;
import io.quorate.core.state.ObservedNode;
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

    /**
     * Returns the advice with a {@code kubectl} command if the group could not reach quorum even with all remaining
     * owners online.
     */
    public static Optional<String> remedyIfQuorumImpossible(Situation s) {
        if (!s.quorum().no()) {
            return Optional.empty();
        }
        var deleted = deletedOwners(s);
        return deleted.isEmpty() || !Quorum.of(s.state(), s.declared().nodes(), n -> !deleted.contains(n)).no()
                ? Optional.empty()
                : remedy(s).map(r -> s.declared().pool().isPresent()
                        ? r
                        : r + " Run `kubectl -n " + s.declared().namespace() + " patch rg "
                                + s.declared().name() + " --type=merge -p '{\"spec\":{\"nodes\":"
                                + placeholders(s.declared().hosts(), deleted)
                                + (s.declared().quorum().voters().isEmpty()
                                        ? ""
                                        : ",\"quorum\":{\"voters\":"
                                                + placeholders(s.declared().quorum().voters(), deleted)
                                                + "}")
                                + "}}'` with a node name in place of each NODE.");
    }

    private static String placeholders(List<String> nodes, List<String> deleted) {
        return nodes.stream().map(n -> "\"" + (deleted.contains(n) ? "NODE" : n) + "\"")
                .collect(Collectors.joining(",", "[", "]"));
    }
}
