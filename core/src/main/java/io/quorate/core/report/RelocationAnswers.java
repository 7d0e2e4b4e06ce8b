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
                    node + " is no owner of the group; owners: "
                            + String.join(", ", s.declared().nodes()));
        }
        if (!request.until().isAfter(s.state().now())) {
            return request.moved()
                    ? new Report.Asked(request.name(), Relocations.Phase.COMPLETED, "stayed until " + request.until())
                    : new Report.Asked(request.name(), Relocations.Phase.EXPIRED, "ended at " + request.until());
        }
        if (ruling.filter(request::equals).isEmpty()) {
            return new Report.Asked(request.name(), Relocations.Phase.REFUSED, "an older request rules: "
                    + ruling.map(Relocation::name).orElse("") + "; delete it, and ask again");
        }
        if (request.moved() && !Relocations.failed(s, request) || moved(s, request)) {
            return new Report.Asked(request.name(), Relocations.Phase.STAYING, "stays until " + request.until());
        }
        var target = request.to().flatMap(s::owner).filter(Owner::barred);
        return new Report.Asked(request.name(), Relocations.Phase.WAITING, target.map(o -> node + ": " + o.message())
                .or(() -> Relocations.failed(s, request)
                        ? Optional.of("the group failed on " + node + ", and is not sent there again: fix what fails,"
                                + " delete this Relocation, and create another")
                        : Optional.empty())
                .or(() -> StartBlockers.refusal(s).or(() -> ClaimReview.inTheWay(s)).map(Refusal::message))
                .orElse("moves"));
    }

    /** The group is ready where it is asked to be. */
    private static boolean moved(Situation s, Relocation request) {
        return s.record().held().map(Claim::node)
                .filter(n -> request.to().map(n::equals).orElse(request.awayFrom().filter(n::equals).isEmpty()))
                .isPresent() && s.declared().resources().stream().allMatch(r -> Sequence.ready(s, r));
    }
}
