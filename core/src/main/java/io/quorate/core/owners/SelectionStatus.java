package io.quorate.core.owners;

import io.quorate.core.reason.Reason;
import io.quorate.core.record.Lists;
import io.quorate.core.record.Sentences;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** The content of the condition {@code OwnersSelected}: whether a group with {@code spec.owners} has the owners that it should have. */
public record SelectionStatus(boolean complete, Reason reason, String message) {

    public static SelectionStatus of(Situation s) {
        if (s.list().isEmpty()) {
            var candidates = OwnerCandidates.of(s.state(), List.of());
            return new SelectionStatus(false, Reason.TooFewCandidates,
                    Sentences.join("The group needs " + OwnerSelection.count(s) + " owners, but has "
                            + (candidates.isEmpty()
                                    ? "no candidate"
                                    : "only these candidates: " + String.join(", ", candidates)),
                            shortage(s)));
        }
        var vacancies = Vacancy.of(s);
        var problem = Sentences.join(
                s.list().size() == OwnerSelection.count(s)
                        ? ""
                        : "The group has " + s.list().size() + " owners instead of " + OwnerSelection.count(s) + ".",
                vacancies.isEmpty() ? "" : "Owner " + OwnerSelection.describe(vacancies) + ".");
        var proposals = OwnerSelection.proposals(s);
        if (s.state().committed().isEmpty() || OwnerSelection.next(s).isPresent()) {
            return pending(problem, "The owners are being changed.");
        }
        if (!proposals.isEmpty()) {
            return pending(problem, OwnerSelection.obstacle(s, proposals.getFirst()).orElseThrow());
        }
        if (s.quorum().no() && Lists.any(vacancies,
                v -> v.cause() != Vacancy.Cause.DELETED && v.cause() != Vacancy.Cause.LESS_PREFERRED)) {
            return pending(problem,
                    "Without quorum, only owners whose Node objects are deleted are replaced. Bring the others back, or"
                            + " delete the Nodes of machines that are gone for good.");
        }
        return switch (OwnerSelection.need(s)) {
            case ANY -> new SelectionStatus(false, Reason.TooFewCandidates, Sentences.join(problem, shortage(s)));
            case SUITABLE -> new SelectionStatus(true, Reason.SomeOnlyVote, Sentences.join(problem,
                    "Such an owner only votes, until a node that can run the group matches " + selector(s) + "."));
            case PREFERRED ->
                new SelectionStatus(true, Reason.LessPreferred, Sentences.join(problem, "No better node that matches "
                        + selector(s) + " is available without reducing the spread of the owners.", deadlines(s)));
            case NONE -> new SelectionStatus(true, Reason.Complete,
                    Sentences.join("The owners are selected by " + selector(s) + ".", deadlines(s)));
        };
    }

    private static SelectionStatus pending(String problem, String why) {
        return new SelectionStatus(false, Reason.ReplacementPending, Sentences.join(problem, why));
    }

    private static String shortage(Situation s) {
        var matching = s.state().surroundings().pool().matching();
        return "The selector " + selector(s) + " matches " + matching + (matching == 1 ? " node." : " nodes.")
                + " A new owner must be Ready, schedulable and not about to be removed"
                + (s.state().surroundings().podHasAgentVolume() ? ", and have a working agent." : ".")
                + " Add such nodes, or correct spec.owners.selector.";
    }

    private static String deadlines(Situation s) {
        return Sentences.join(s.list().stream().filter(n -> !s.record().uses(n)).flatMap(n -> Vacancy.deadline(s, n)
                .map(at -> "Owner " + n + " is replaced at " + at.truncatedTo(ChronoUnit.SECONDS)
                        + " unless it returns.")
                .stream()).toList());
    }

    private static String selector(Situation s) { return s.declared().pool().orElseThrow().selector(); }
}
