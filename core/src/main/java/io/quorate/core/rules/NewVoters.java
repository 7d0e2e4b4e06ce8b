package io.quorate.core.rules;

import io.quorate.core.owners.Situation;
import io.quorate.core.record.Claim;
import io.quorate.core.record.Decision;
import io.quorate.core.step.Step;
import java.util.List;

/**
 * Under one epoch the same nodes vote. Once others are to, what runs comes under a new one, without a restart: else it would be halted
 * when most of those are gone that voted first.
 */
public final class NewVoters {

    private NewVoters() {}

    public static List<Step> steps(Situation s) {
        return s.record().held().map(Claim::node).filter(n -> due(s, n))
                .map(n -> Starting.claim(s, s.state().node(n),
                        new Starting.Why(Decision.Action.Adopt, "VotersChanged"), List.of()))
                .orElse(List.of());
    }

    /** Not while anything stops or starts: then there is a new epoch soon, or a pod that is not heard of yet. */
    private static boolean due(Situation s, String node) {
        return s.state().surroundings().testimony().votersOutdated() && s.online(node) && s.quorum().yes()
                && !OwnerChange.pending(s) && !Starting.replaced(s) && ClaimReview.underWay(s).isEmpty();
    }
}
