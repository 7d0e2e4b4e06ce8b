package io.quorate.core.owners;

import io.quorate.core.reason.Reason;

/**
 * An owner's vote, and whether it could become active now.
 *
 * @param message the reason as a sentence; empty if there is nothing to add
 */
public record Owner(String node, boolean counted, TakeOver takeOver, Reason reason, String message) {

    /** Whether the group could become active there. */
    public enum TakeOver {
        ACTIVE, READY,
        /** Not now; what is in the way usually passes by itself. */
        DELAYED,
        /** Not before somebody changes something, or the node is back. */
        IMPOSSIBLE
    }

    /** Whether something keeps the group from becoming active there. */
    public boolean barred() {
        return takeOver == TakeOver.DELAYED || takeOver == TakeOver.IMPOSSIBLE;
    }
}
