package io.quorate.core.fence;

import io.quorate.core.fence.FenceState.Attempt;
import io.quorate.core.fence.FenceState.Result;
import io.quorate.core.fence.FenceState.Verdict;
import io.quorate.core.reason.Reason;
import java.util.List;
import java.util.Optional;

/**
 * What to do about a request for a fence. It is written before anything else is done: an attempt is begun
 * only when its entry stands.
 *
 * @param attempts as they are to be written
 * @param verdict as it is to be written; empty while it is under way
 * @param refused whether every method has failed, or was not let begin in all its time; those are tried again
 * @param message for people
 */
public record FencePlan(List<Attempt> attempts, Optional<Verdict> verdict, boolean refused, String message) {

    public FencePlan {
        attempts = List.copyOf(attempts);
    }

    FencePlan(List<Attempt> attempts, Optional<Verdict> verdict, String message) {
        this(attempts, verdict, false, message);
    }

    FencePlan allRefused() {
        return new FencePlan(attempts, verdict, verdict.isEmpty(), message);
    }

    /** Whether the attempt is still to be carried out. */
    public boolean goesOn(Attempt attempt) {
        return attempts.stream().anyMatch(a -> a.method().equals(attempt.method()) && a.number() == attempt.number()
                && a.result() == Result.Running);
    }

    /** Whether an attempt that had no answer in time may yet come to a good end: nothing else is left to try. */
    public boolean hopesFor(Attempt attempt) {
        return attempts.getLast().equals(attempt) && verdict.filter(v -> v != Verdict.MethodsExhausted).isEmpty();
    }

    /** In one word, as the API has it. */
    public String reason() {
        return verdict.map(Verdict::name).orElse(refused ? Reason.MethodsRefused.name() : "Running");
    }

    /** Whether it takes its course: there is nothing to tell yet. */
    public boolean plain() {
        return verdict.isEmpty() && !refused;
    }

    /** Whether another fence of the machine has proven it, which has told so. */
    public boolean served() {
        return attempts.isEmpty() && verdict.equals(Optional.of(Verdict.MethodSucceeded));
    }
}
