package io.quorate.core.owners;

import io.quorate.core.reason.Reason;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Lists;
import io.quorate.core.state.GroupState;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.state.Surroundings.Relocation;
import io.quorate.core.step.Refusal;
import java.util.Optional;

/** Moves asked for by hand: the oldest one that has not ended rules; it changes the order of owners, and no invariant. */
public final class Relocations {

    private Relocations() {}

    /** How a request stands. */
    public enum Phase {
        REFUSED, WAITING, STAYING, EXPIRED, COMPLETED
    }

    /** The request that rules now. */
    public static Optional<Relocation> ruling(GroupState state) {
        return Lists.find(state.surroundings().relocations(), r -> possible(state, r));
    }

    private static boolean possible(GroupState state, Relocation request) {
        return request.until().isAfter(state.now())
                && request.to().or(request::awayFrom).filter(state.declared().hosts()::contains).isPresent();
    }

    static boolean target(GroupState state, String node) {
        return ruling(state).flatMap(Relocation::to).filter(node::equals).isPresent();
    }

    /**
     * Whether it is asked for where the group is kept away after failures, and has not been tried since: who names the
     * node has mended it. One try a request, or the group would go there again and again.
     */
    static boolean tries(GroupState state, GroupRecord record, String node) {
        return ruling(state).filter(r -> r.to().filter(node::equals).isPresent())
                .filter(r -> !Lists.any(record.history(),
                        d -> d.to().equals(node) && d.time().isAfter(r.since())))
                .isPresent();
    }

    static Optional<Refusal> bar(GroupState state, ObservedNode node) {
        return ruling(state).filter(r -> r.awayFrom().filter(node.name()::equals).isPresent())
                .map(r -> Refusal.on(node.name(), Reason.Relocation,
                        "Relocation " + r.name() + " keeps the group off " + node.name() + " until " + r.until()
                                + ", unless you delete the Relocation."));
    }

    /** Whether the group has to leave its node for the request; where it is active it does not count as ready. */
    public static boolean leave(Situation s, String node) {
        return ruling(s.state()).filter(r -> r.awayFrom().map(node::equals)
                .orElseGet(() -> r.to().filter(s::ready).isPresent() && !failed(s, r))).isPresent();
    }

    /** Whether the group has been there for this request, and had to leave. */
    public static boolean failed(Situation s, Relocation request) {
        return request.to().filter(n -> FailureBackoff.since(s.record(), n, request.since())).isPresent();
    }
}
