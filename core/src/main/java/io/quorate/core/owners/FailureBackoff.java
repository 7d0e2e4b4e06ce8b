package io.quorate.core.owners;

import io.quorate.core.reason.Reason;
import io.quorate.core.record.Decision;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Lists;
import io.quorate.core.record.ReleaseReason;
import io.quorate.core.state.GroupState;
import io.quorate.core.step.Refusal;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A node that the group had to leave because it failed there. Once it is avoided no more the group may start there again;
 * but what runs elsewhere is stopped for that ever more rarely.
 */
public final class FailureBackoff {

    /** After the first one; twice as long after each further one that the history knows. */
    private static final Duration FIRST = Duration.ofHours(1);
    private static final Duration LONGEST = Duration.ofDays(1);

    private FailureBackoff() {}

    /** The decisions to leave the node for it, the latest first. */
    private static List<Decision> left(GroupRecord record, String node) {
        return Lists.filter(record.history(),
                d -> d.from().equals(node)
                        && d.left().filter(why -> why.failed() || why == ReleaseReason.NodeUnhealthy).isPresent());
    }

    static boolean since(GroupRecord record, String node, Instant when) {
        return Lists.any(left(record, node), d -> d.time().isAfter(when));
    }

    /** The nodes on which it has not come up, since it did anywhere; room that is missing may be there by now. */
    public static Set<String> lately(GroupRecord record) {
        var nodes = new HashSet<String>();
        for (var decided : record.history()) {
            if (decided.times().ready().isPresent()) {
                break;
            }
            if (decided.left().filter(r -> r.failed() && r != ReleaseReason.Unschedulable).isPresent()) {
                nodes.add(decided.from());
            }
        }
        return nodes;
    }

    /** Why what runs is not stopped now to start on this node. */
    public static Optional<Refusal> of(GroupState state, GroupRecord record, String node, String what) {
        var left = left(record, node);
        if (left.isEmpty()) {
            return Optional.empty();
        }
        var wait = FIRST.multipliedBy(1L << left.size() - 1);
        var last = left.getFirst().time();
        var until = last.plus(wait.compareTo(LONGEST) < 0 ? wait : LONGEST);
        return until.isAfter(state.now())
                ? Optional.of(Refusal.until(what, Reason.FailedThere, "The group failed on " + node + " and left it at "
                        + last + ". While another owner is available, it does not try " + node + " again before "
                        + until + ".",
                        until))
                : Optional.empty();
    }
}
