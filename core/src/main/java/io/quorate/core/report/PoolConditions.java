package io.quorate.core.report;

import io.quorate.core.owners.OwnerSelection;
import io.quorate.core.owners.SelectionStatus;
import io.quorate.core.owners.Situation;
import io.quorate.core.record.Lists;
import io.quorate.core.report.Report.Answer;
import io.quorate.core.report.Report.Condition;
import io.quorate.core.spec.Declaration;
import java.util.List;
import java.util.stream.Stream;

/** Completes the conditions of a group that selects its owners by label. */
final class PoolConditions {
    private PoolConditions() {}

    static List<Condition> addTo(List<Condition> conditions, Situation s) {
        if (!OwnerSelection.applies(s)) {
            return conditions;
        }
        var status = SelectionStatus.of(s);
        var stalled = Lists.any(conditions, c -> c.type() == ConditionType.Stalled && c.answer() == Answer.TRUE);
        return Stream
                .concat(conditions.stream().map(c -> s.list().isEmpty() ? withoutOwners(c, s, status, stalled) : c),
                        Stream.of(condition(ConditionType.OwnersSelected, status.complete(), status)))
                .toList();
    }

    /** A group that has never had owners has not lost its quorum. It is stalled only once an autoscaler has had time to add nodes. */
    private static Condition withoutOwners(Condition condition, Situation s, SelectionStatus status, boolean stalled) {
        var pool = s.declared().pool().orElseThrow();
        var overdue = s.declared().run() == Declaration.Run.ALWAYS
                && !pool.created().plus(pool.replaceAfter()).isAfter(s.state().now());
        return switch (condition.type()) {
            case Quorate, Active, Suspended -> condition(condition.type(), false, status);
            case Ready -> stalled || condition.answer() == Answer.TRUE && !overdue
                    ? condition
                    : condition(condition.type(), false, status);
            case Stalled -> stalled || !overdue ? condition : condition(condition.type(), true, status);
            default -> condition;
        };
    }

    private static Condition condition(ConditionType type, boolean answer, SelectionStatus status) {
        return new Condition(type, answer ? Answer.TRUE : Answer.FALSE, status.reason(), status.message());
    }
}
