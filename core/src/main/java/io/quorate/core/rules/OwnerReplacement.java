package io.quorate.core.rules;

import io.quorate.core.owners.OwnerSelection;
import io.quorate.core.owners.Situation;
import io.quorate.core.record.Lists;
import io.quorate.core.state.Preference;
import io.quorate.core.step.Change;
import io.quorate.core.step.Step;
import java.util.ArrayList;
import java.util.List;

/** Commits the next owner list of a group that selects its owners by label. */
public final class OwnerReplacement {
    private OwnerReplacement() {}

    /** The first list may have been chosen before the pod existed. Once the group has started, it is not moved for what the pod prefers. */
    public static List<Step> beforeFirstStart(Situation s) {
        return s.record().claim().isEmpty() && !s.candidates().isEmpty() && OwnerSelection.applies(s)
                && Lists.any(s.list(), node -> !s.state().node(node).room().preference().equals(Preference.MET))
                        ? steps(s)
                        : List.of();
    }

    /** The steps belong to one plan, because the next plan would list the group again on nodes that are still owners. */
    public static List<Step> steps(Situation s) {
        return OwnerSelection.next(s).map(proposal -> {
            var steps = new ArrayList<>(
                    NodeUpkeep.farewell(s, Lists.filter(s.list(), n -> !proposal.owners().contains(n))));
            steps.add(new Step.WriteRecord(s.record().withOwners(proposal.owners()), Change.OwnersChanged,
                    "The group's owners are now " + String.join(", ", proposal.owners()) + ", because " + proposal.why()
                            + "."));
            return List.copyOf(steps);
        }).orElse(List.of());
    }
}
