package io.quorate.report;

import io.quorate.api.v1alpha1.HistoryEntry;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.api.v1alpha1.ResourceGroupStatus;
import io.quorate.core.record.ClaimMessages;
import io.quorate.core.record.Decision;
import io.quorate.core.record.Evidence;
import io.quorate.core.report.Report;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds and summarizes the failovers and moves that a status update is the first to show as completed. */
final class CompletedMoves {

    private static final Set<Decision.Action> MOVES = Set.of(Decision.Action.Failover, Decision.Action.Failback,
            Decision.Action.Move);

    private CompletedMoves() {}

    /**
     * Returns nothing for a group without a previous status, because another replica may have reported its moves.
     *
     * @param group the group with its status from before the report was written
     */
    static List<Decision> since(ResourceGroup group, Report report) {
        return Optional.ofNullable(group.getStatus()).map(ResourceGroupStatus::history).stream()
                .flatMap(shown -> report.history().stream().limit(StatusView.SHOWN)
                        .filter(d -> MOVES.contains(d.action()) && d.recovery().isPresent()
                                && !isCompleted(shown, d.epoch())))
                .toList();
    }

    private static boolean isCompleted(List<HistoryEntry> history, long epoch) {
        return history.stream()
                .anyMatch(h -> h.epoch() == epoch && h.duration() != null && h.duration().total() != null);
    }

    static String reason(Decision move) {
        return move.action() == Decision.Action.Failover ? "FailedOver" : "Moved";
    }

    /** @param history the group's decisions, the latest first */
    static String summary(Decision move, List<Decision> history) {
        var verb = move.action() == Decision.Action.Failover ? "Failed over" : "Moved";
        var route = move.from().equals(move.to())
                ? "Restarted on " + move.to()
                : verb + " from " + move.from() + " to " + move.to();
        return route + (move.missedBeginning() ? " in at least " : " in ") + move.recovery().orElseThrow().toSeconds()
                + "s" + ClaimMessages.cause(move) + ". "
                + earlierAttempts(move, history) + proof(move) + "The epoch is now " + move.epoch() + ".";
    }

    /** The last move of an outage can be fast although the group went from one failed start to the next for minutes. */
    private static String earlierAttempts(Decision move, List<Decision> history) {
        return history.stream().filter(d -> d.epoch() < move.epoch()).takeWhile(d -> d.times().ready().isEmpty())
                .reduce((_, earlier) -> earlier)
                .map(first -> first.times().heard().or(first.times()::released).orElse(first.time()))
                .map(since -> "Earlier starts did not succeed, so the group was down for "
                        + Duration.between(since, move.times().ready().orElseThrow()).toSeconds() + "s in all. ")
                .orElse("");
    }

    /** Empty if nothing had to be stopped, or if another version recorded an unknown kind of evidence. */
    private static String proof(Decision move) {
        return Stream.of(Evidence.Kind.values()).filter(kind -> kind.name().equals(move.evidence())).findFirst()
                .map(kind -> switch (kind) {
                    case StopProof -> "The kubelet reported the old pod as stopped. ";
                    case NeverBound -> "The old pod had never started. ";
                    case NodeFenced -> "A FencingMethod powered off " + move.from() + ". ";
                    case OutOfService -> "Node " + move.from() + " was tainted as out of service. ";
                    case Attested -> "An administrator confirmed that " + move.from() + " was off. ";
                    case NodeDeleted -> "The Node object of " + move.from() + " was deleted. ";
                    case SelfFenced -> "The old pod had lost the votes of the other nodes. ";
                    case Unfenced -> "The old pod was not proven stopped, because the group accepts Unfenced. ";
                }).orElse("");
    }
}
