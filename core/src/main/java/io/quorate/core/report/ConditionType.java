package io.quorate.core.report;

import io.quorate.core.reason.Reason;
import io.quorate.core.report.Report.Answer;
import io.quorate.core.report.Report.Condition;

/** The conditions of a group. The names are part of the API. */
public enum ConditionType {
    Ready, Quorate, Active, Exclusive, Suspended, Stalled, ReadyToFailOver, OwnersSelected, DrainProtected;

    public Condition yes(Reason reason, String message) { return new Condition(this, Answer.TRUE, reason, message); }

    public Condition no(Reason reason, String message) { return new Condition(this, Answer.FALSE, reason, message); }

    public Condition unknown(Reason reason, String message) {
        return new Condition(this, Answer.UNKNOWN, reason, message);
    }
}
