package io.quorate.core.owners;

import io.quorate.core.record.Lists;
import io.quorate.core.record.NodeRecord;
import io.quorate.core.state.ObservedNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Owners without a Node object. A machine that is off comes back by itself; one that was replaced under another name does not. */
public final class DeletedOwners {

    /** Who deletes a Node object may have it registered anew. */
    private static final Duration FOR_GOOD = Duration.ofMinutes(5);

    private DeletedOwners() {}

    private static List<String> names(Situation s) {
        return Lists.filter(s.declared().nodes(), n -> gone(s, s.state().node(n)));
    }

    private static boolean gone(Situation s, ObservedNode node) {
        if (node.exists()) {
            return false;
        }
        var since = node.record().filter(r -> r.recovery() == NodeRecord.Recovery.DOWN).map(NodeRecord::since)
                .orElse(s.record().since());
        return !since.plus(FOR_GOOD).isAfter(s.state().now());
    }

    /** What to do about them, if there are any. */
    public static Optional<String> remedy(Situation s) {
        var gone = names(s);
        return gone.isEmpty()
                ? Optional.empty()
                : Optional.of("spec.nodes lists " + String.join(" and ", gone) + (gone.size() == 1
                        ? ", which does not exist. Replace it with an existing node."
                        : ", which do not exist. Replace them with existing nodes."));
    }

    /** The same where the group cannot run before: were all others online, it would still have no quorum. */
    public static Optional<String> remedyIfQuorumImpossible(Situation s) {
        if (!s.quorum().no()) {
            return Optional.empty();
        }
        var gone = names(s);
        return gone.isEmpty() || !Quorum.of(s.state(), s.declared().nodes(), n -> !gone.contains(n)).no()
                ? Optional.empty()
                : remedy(s).map(r -> r + " Run `kubectl -n " + s.declared().namespace() + " patch rg "
                        + s.declared().name() + " --type=merge -p '{\"spec\":{\"nodes\":["
                        + s.declared().nodes().stream().map(n -> "\"" + (gone.contains(n) ? "NODE" : n) + "\"")
                                .collect(Collectors.joining(","))
                        + "]}}'` with a node name in place of each NODE.");
    }
}
