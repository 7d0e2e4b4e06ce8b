package io.quorate.core.report;

import io.quorate.core.owners.Owner;
import io.quorate.core.owners.Relocations;
import io.quorate.core.owners.Situation;
import io.quorate.core.proof.Sequence;
import io.quorate.core.record.Claim;
import io.quorate.core.rules.ClaimReview;
import io.quorate.core.rules.StartBlockers;
import io.quorate.core.state.Surroundings.Relocation;
import io.quorate.core.step.Refusal;
import java.util.List;
import java.util.Optional;

/** How each move stands that was asked for by hand. */
public final class RelocationAnswers {

    private RelocationAnswers() {}

    /** What is to be told of each request. */
    public static List<Report.Asked> of(Situation s) {
        var all = s.state().surroundings().relocations();
        if (all.isEmpty()) {
            return List.of();
        }
        var ruling = Relocations.ruling(s.state());
        return all.stream().map(r -> asked(s, r, ruling)).toList();
    }

    private static Report.Asked asked(Situation s, Relocation request, Optional<Relocation> ruling) {
        var node = request.to().or(request::awayFrom).orElse("");
        if (!s.declared().lists(node)) {
            return new Report.Asked(request.name(), Relocations.Phase.REFUSED,
                    "Node " + node + " is not an owner of the group. The owners are "
                            + String.join(", ", s.declared().nodes()) + ".");
        }
        if (s.declared().votesOnly(node)) {
            return new Report.Asked(request.name(), Relocations.Phase.REFUSED, "Node " + node
                    + " is in spec.quorum.voters, so it never runs the group. Name one of "
                    + String.join(", ", s.declared().hosts()) + ".");
        }
        if (!request.until().isAfter(s.state().now())) {
            return request.moved()
                    ? new Report.Asked(request.name(), Relocations.Phase.COMPLETED,
                            "The group moved as requested, and the Relocation ended at " + request.until() + ".")
                    : new Report.Asked(request.name(), Relocations.Phase.EXPIRED,
                            "The Relocation expired at " + request.until() + " before the move was complete.");
        }
        if (ruling.filter(request::equals).isEmpty()) {
            return new Report.Asked(request.name(), Relocations.Phase.REFUSED, "The older Relocation "
                    + ruling.map(Relocation::name).orElse("")
                    + " is still in effect. Delete it, and create this one again.");
        }
        if (request.moved() && !Relocations.failed(s, request) || moved(s, request)) {
            return new Report.Asked(request.name(), Relocations.Phase.STAYING,
                    "The group has moved. The Relocation stays in effect until " + request.until() + ".");
        }
        var target = request.to().flatMap(s::owner).filter(Owner::barred);
        return new Report.Asked(request.name(), Relocations.Phase.WAITING, target.map(Owner::message)
                .or(() -> Relocations.failed(s, request)
                        ? Optional.of("The group failed on " + node
                                + " and is not moved there again."
                                + " Fix the cause, delete this Relocation, and create a new one.")
                        : Optional.empty())
                .or(() -> StartBlockers.refusal(s).or(() -> ClaimReview.inTheWay(s))
                        .or(() -> ClaimReview.refusal(s)).map(Refusal::message))
                .orElse("The group is moving."));
    }

    /** The group is ready where it is asked to be. */
    private static boolean moved(Situation s, Relocation request) {
        return s.record().held().map(Claim::node)
                .filter(n -> request.to().map(n::equals).orElse(request.awayFrom().filter(n::equals).isEmpty()))
                .isPresent() && s.declared().resources().stream().allMatch(r -> Sequence.ready(s, r));
    }
}
