package io.quorate.core.report;

import io.quorate.core.owners.Situation;
import io.quorate.core.proof.Fencing;
import io.quorate.core.record.ClaimMessages;
import io.quorate.core.record.Lists;
import io.quorate.core.record.NodeRecord;
import io.quorate.core.record.Sentences;
import io.quorate.core.report.Report.Doubt;
import io.quorate.core.state.ObservedNode;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/** Describes a failover while it waits for proof: what has happened, what is being done, and where the group goes next. */
final class FailoverProgress {

    private FailoverProgress() {}

    /** @param stalled whether an administrator has to act */
    static String describe(Situation s, List<Doubt> doubts, boolean stalled) {
        var fencing = stalled ? "" : fencing(s, doubts);
        var destination = destination(s);
        var automatic = !stalled && !(fencing.isEmpty() && destination.isEmpty());
        return Sentences.join(doubts(s, doubts), fencing, destination, automatic ? "No action is needed." : "");
    }

    /** Says which pods may still be running, and since when their nodes are down. */
    static String doubts(Situation s, List<Doubt> doubts) {
        var sentences = new LinkedHashSet<>(List.of(Conditions.doubted(s, doubts)));
        doubts.forEach(d -> s.node(d.instance().node()).ifPresent(n -> sentences.add(downSince(s, n))));
        return Sentences.join(List.copyOf(sentences));
    }

    static String downSince(Situation s, ObservedNode node) {
        var since = node.record().filter(r -> r.recovery() == NodeRecord.Recovery.DOWN && !s.online(node.name()))
                .map(r -> "Node " + node.name() + " was declared down at " + r.since().truncatedTo(ChronoUnit.SECONDS)
                        + ".")
                .orElse("");
        return s.stillDown(node.name())
                ? since + " The operator has reconnected since then, and does not act before it has waited "
                        + s.state().grace().toSeconds()
                        + " seconds plus operator.massSilenceDelay (60s by default) for a heartbeat. A confirmation takes effect after that."
                : since;
    }

    static String destination(Situation s) {
        return nextNode(s).map(n -> "Once the stop is proven, the group starts on " + n + ".").orElse("");
    }

    /** Returns the owner that takes over from a node that the group has left, or is about to leave. */
    static Optional<String> nextNode(Situation s) {
        var held = s.record().held();
        var stays = held.isPresent() && !s.isDown(held.get().node());
        return !stays && s.isManaged() ? s.successor() : Optional.empty();
    }

    /** Names the fences in progress. One attempt serves all groups of a node, so it may belong to another group's NodeFence. */
    private static String fencing(Situation s, List<Doubt> doubts) {
        var sentences = new LinkedHashSet<String>();
        for (var doubt : doubts) {
            s.node(doubt.instance().node()).filter(n -> s.isManaged() && Fencing.underWay(s, n, doubt.instance()))
                    .ifPresent(n -> doubt.fence().ifPresent(fence -> sentences.add(
                            "Fencing of " + n.name() + " is in progress (" + attempt(n) + "see NodeFence " + fence
                                    + ").")));
        }
        return Sentences.join(List.copyOf(sentences));
    }

    private static String attempt(ObservedNode node) {
        return Lists.find(node.fences(), f -> f.attempt().isPresent()).map(f -> f.attempt().get() + "; ").orElse("");
    }

    /** Says where the group comes from, until it is ready on its new node. */
    static String origin(Situation s) {
        return s.record().history().stream().findFirst()
                .filter(d -> d.epoch() == s.record().epoch() && d.times().ready().isEmpty() && d.left().isPresent()
                        && !d.from().isEmpty())
                .map(ClaimMessages::claimed).orElse("");
    }
}
