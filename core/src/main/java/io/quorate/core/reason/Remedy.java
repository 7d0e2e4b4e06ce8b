package io.quorate.core.reason;

/**
 * A step that a user can take for a group.
 *
 * @param text an imperative sentence without its period
 * @param command does that step, or shows what it needs. Ready for a POSIX shell
 */
public record Remedy(String text, String command) {

    /** Returns the command as a message quotes it. */
    public String quoted() { return "`" + command + "`"; }
}
