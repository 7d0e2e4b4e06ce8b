package io.quorate.core.rules;

import io.quorate.core.owners.Situation;
import io.quorate.core.record.Decision;
import io.quorate.core.record.Instance;
import io.quorate.core.step.Step;
import java.util.List;
import java.util.Optional;

/** A database that runs already comes under its group where it runs, without a restart. */
final class Adoption {

    private Adoption() {}

    /** The node on which all that may run was found running, if the group may be there. */
    static Optional<String> node(Situation s) {
        var unsettled = s.record().unsettled();
        if (unsettled.isEmpty() || !unsettled.getFirst().ungated()) {
            return Optional.empty();
        }
        var nodes = unsettled.stream().map(Instance::node).distinct().toList();
        var single = unsettled.stream().map(Instance::resource).distinct().count() == unsettled.size();
        var sound = unsettled.stream().allMatch(i -> i.ungated()
                && s.pod(i).filter(p -> !p.deleted() && !p.terminal()).isPresent());
        return nodes.size() == 1 && single && sound && s.mayRun(nodes.getFirst()) && s.online(nodes.getFirst())
                ? Optional.of(nodes.getFirst())
                : Optional.empty();
    }

    static List<Step> steps(Situation s) {
        return node(s)
                .map(n -> Starting.claim(s, s.state().node(n), new Starting.Why(Decision.Action.Adopt, "RunsAlready"),
                        List.of()))
                .orElse(List.of());
    }
}
