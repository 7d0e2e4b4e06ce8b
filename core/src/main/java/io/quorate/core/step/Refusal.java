package io.quorate.core.step;

import io.quorate.core.reason.Reason;
import io.quorate.core.reason.Remedy;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A step that is not taken, and why.
 *
 * @param what the step, such as {@code Start} or {@code Failback to n1}
 * @param message the reason as a sentence, with the remedy where there is one
 * @param lasts how long it stays
 * @param until when time alone will change it
 * @param remedies what a user can do, the best first. Empty where the reason alone determines that
 */
public record Refusal(String what, Reason reason, String message, Lasts lasts, Optional<Instant> until,
        List<Remedy> remedies) {

    public Refusal {
        remedies = List.copyOf(remedies);
    }

    public Refusal(String what, Reason reason, String message, Lasts lasts, Optional<Instant> until) {
        this(what, reason, message, lasts, until, List.of());
    }

    /** How long what is in the way stays there. */
    public enum Lasts {
        /** It usually passes by itself: what comes before a start need not wait for it. */
        FOR_A_WHILE,
        /** Until somebody changes something: what only serves a start is not done. */
        UNTIL_CHANGED
    }

    public static Refusal of(String what, Reason reason, String message) {
        return new Refusal(what, reason, message, Lasts.UNTIL_CHANGED, Optional.empty());
    }

    /** Of something that passes by itself, nobody knows when. */
    public static Refusal passing(String what, Reason reason, String message) {
        return new Refusal(what, reason, message, Lasts.FOR_A_WHILE, Optional.empty());
    }

    public static Refusal until(String what, Reason reason, String message, Instant until) {
        return new Refusal(what, reason, message, Lasts.FOR_A_WHILE, Optional.of(until));
    }

    /** Why the group cannot start on a node. */
    public static Refusal on(String node, Reason reason, String message) {
        return of("Start on " + node, reason, message);
    }

    /** The same answer to another question. */
    public Refusal to(String other) {
        return new Refusal(other, reason, message, lasts, until, remedies);
    }

    public Refusal advising(Remedy remedy) { return advising(List.of(remedy)); }

    public Refusal advising(List<Remedy> steps) { return new Refusal(what, reason, message, lasts, until, steps); }

    public boolean lasting() { return lasts == Lasts.UNTIL_CHANGED; }
}
