package io.quorate.core.owners;

/**
 * An owner's vote, and whether it could become active now.
 *
 * @param reason one CamelCase word
 * @param message the same for people; empty if there is nothing to add
 */
public record Owner(String node, boolean counted, TakeOver takeOver, String reason, String message) {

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
