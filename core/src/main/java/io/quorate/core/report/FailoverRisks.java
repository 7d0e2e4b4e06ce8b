package io.quorate.core.report;

import io.quorate.core.owners.Capacity;
import io.quorate.core.owners.Situation;
import io.quorate.core.owners.UnhealthyNodes;
import io.quorate.core.reason.Reason;
import io.quorate.core.record.Lists;
import io.quorate.core.spec.FailoverPolicy;
import io.quorate.core.state.NextPods;
import io.quorate.core.state.ObservedNode;
import java.util.ArrayList;
import java.util.List;

/** Finds what could keep a group from starting on its next owner, although that owner is eligible now. */
final class FailoverRisks {

    private FailoverRisks() {}

    static List<NextPods.Risk> of(Situation s, ObservedNode active, ObservedNode next) {
        var risks = new ArrayList<>(s.state().surroundings().nextPods().risks());
        for (var constraint : s.declared().constraints()) {
            var other = s.state().surroundings().other(constraint.group());
            if (constraint.waits() && !other.readyToFailOver() && other.nodes().contains(active.name())) {
                risks.add(NextPods.unverified(
                        "It depends on group " + constraint.group() + ", which might not survive that failure."));
            }
        }
        UnhealthyNodes.refusal(next, "").ifPresent(why -> risks.add(NextPods.unverified(why.message())));
        Capacity.contested(s.state(), active, next)
                .ifPresent(what -> risks.add(NextPods.unverified("Node " + next.name()
                        + " has too little " + Capacity.describe(what) + " for all groups that could move there from "
                        + active.name()
                        + ".")));
        return risks;
    }

    /** Returns whether the choice of the next owner depends on where other groups run. */
    static boolean choiceMayChange(Situation then) {
        return then.declared().failover().kind() == FailoverPolicy.Kind.LEAST_LOADED
                || !then.declared().constraints().isEmpty()
                || Lists.any(then.owners(), o -> o.reason() == Reason.NoRoom || o.reason() == Reason.GroupIsThere);
    }
}
