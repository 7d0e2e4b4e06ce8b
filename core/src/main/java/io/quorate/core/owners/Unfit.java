package io.quorate.core.owners;

import io.quorate.core.reason.Reason;
import io.quorate.core.record.ReleaseReason;
import io.quorate.core.step.Refusal;

/**
 * Why nothing may be started on an online node, and what is there may have to leave.
 *
 * @param message the same for people
 */
public record Unfit(ReleaseReason why, String message) {

    public Refusal refusal(String node) { return Refusal.on(node, Reason.valueOf(why.name()), message); }
}
