package io.quorate.core.rules;

import io.quorate.core.owners.Quorum;
import io.quorate.core.owners.Situation;
import io.quorate.core.reason.Reason;
import io.quorate.core.step.Change;
import io.quorate.core.step.Refusal;
import io.quorate.core.step.Step;
import java.util.List;
import java.util.Optional;

/**
 * A changed owner list. Until it is committed in the record the old one rules, and nothing is started. A group that
 * runs takes it over only if it is quorate under it: a slip of the pen must not stop what runs.
 */
public final class OwnerChange {

    private static final String WHAT = "Change of owners";
    private static final String NOT_YET = "The change to spec.nodes is not applied yet because ";

    private OwnerChange() {}

    public static boolean pending(Situation s) { return !s.list().equals(s.declared().nodes()); }

    public static List<Step> steps(Situation s) {
        if (!pending(s) || refusal(s).isPresent()) {
            return List.of();
        }
        // Once the new list is in force nobody looks at the nodes that have left it.
        var leaving = s.list().stream().filter(n -> !s.declared().lists(n)).toList();
        var givenUp = NodeUpkeep.givenUp(s, leaving);
        if (!givenUp.isEmpty()) {
            return NodeUpkeep.maySkipEpoch(s) ? givenUp : List.of();
        }
        var withdrawn = NodeUpkeep.farewell(s, leaving);
        return withdrawn.isEmpty()
                ? List.of(new Step.WriteRecord(s.record().withOwners(s.declared().nodes()),
                        Change.OwnersChanged,
                        "The group's owners are now " + String.join(", ", s.declared().nodes()) + "."))
                : withdrawn;
    }

    /** Why the new list is not taken over yet. */
    public static Optional<Refusal> refusal(Situation s) {
        if (!pending(s) || s.record().held().isEmpty() && !s.contradictory()) {
            return Optional.empty();
        }
        var next = Quorum.of(s.state(), s.declared().nodes());
        return switch (next.verdict()) {
            case YES -> Optional.empty();
            case OPEN -> Optional.of(Refusal.passing(WHAT, Reason.OwnersPending,
                    NOT_YET + "it is not clear yet whether the new list has quorum. " + next.words("The new list")));
            case NO -> refuse("the group would lose quorum. " + next.words("The new list")
                    + " Bring these nodes online, or correct spec.nodes.");
        };
    }

    private static Optional<Refusal> refuse(String why) {
        return Optional.of(Refusal.of(WHAT, Reason.OwnersPending, NOT_YET + why));
    }
}
