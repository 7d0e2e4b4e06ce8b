package io.quorate.core.fence;

import io.quorate.core.fence.FenceState.Answer;
import io.quorate.core.fence.FenceState.Attempt;
import io.quorate.core.fence.FenceState.Presence;
import io.quorate.core.fence.FenceState.Result;
import io.quorate.core.fence.FenceState.Verdict;
import io.quorate.core.fence.FenceState.Word;
import io.quorate.core.record.Lists;
import io.quorate.core.record.Sentences;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The course of a fence: one attempt at a time, a method as often as it may, then the next one. Nothing is decided for
 * good but one thing: what is said to have ended, and is heard of in this very boot, is not believed again before another
 * boot. What was given up goes on when the node falls silent again.
 */
public final class FencePlanner {

    /**
     * The groups of a lost node notice one after the other, and one attempt serves those that have asked before it begins. Where
     * there are several it waits until no more come, but not for ever.
     */
    private static final Duration QUIET = Duration.ofSeconds(1);
    private static final Duration GATHERED = Duration.ofSeconds(10);

    private static final String REFUTED = " reported that this boot has ended,"
            + " but the node still sends heartbeats from the same boot. ";

    private FencePlanner() {}

    public static FencePlan plan(FenceState c) {
        var plan = course(c);
        return c.refused() && c.answer().kind() == Answer.Kind.NONE ? plan.allRefused() : plan;
    }

    private static FencePlan course(FenceState c) {
        if (c.refuted().isPresent() && c.node() != Presence.ANEW) {
            // Once it was false, its silence proves nothing: only another boot does.
            return decided(c.attempts(), Verdict.Contradicted, c.refuted().get());
        }
        if (c.attested().isPresent()) {
            return attested(c, c.attested().get());
        }
        return c.last(Result.Succeeded).map(a -> succeeded(c, a, ""))
                .or(() -> c.last(Result.Running).map(a -> running(c, a)))
                // Given up, and it has come to a good end after all.
                .or(() -> c.last(Result.TimedOut).filter(a -> c.answer().kind().succeeded())
                        .map(a -> running(c, a)))
                .or(() -> c.served()
                        .map(a -> succeeded(c, a,
                                " The attempt is listed in another NodeFence of this node, and served both.")))
                .orElseGet(() -> next(c, c.attempts()));
    }

    private static FencePlan attested(FenceState c, Word word) {
        // It may have been the next boot, which has started what was not deleted, and was cut off before its Node told.
        if (word.outlived() && c.node() != Presence.ANEW && c.node() != Presence.REPLACED) {
            return decided(c.attempts(), Verdict.Contradicted, word.by()
                    + " confirmed that this boot has ended, but the node has renewed its Lease since"
                    + " then. Make sure that the machine is powered off, and confirm it again.");
        }
        if (c.node() != Presence.HEARD) {
            return decided(c.attempts(), Verdict.Attested, word.by() + " confirmed that this boot has ended.");
        }
        return late(c, word.lasting())
                ? decided(c.attempts(), Verdict.Contradicted,
                        word.by() + REFUTED + "Check which machine is powered off, and confirm that one.")
                : new FencePlan(c.attempts(), Optional.empty(),
                        "The node sent heartbeats recently. The confirmation takes effect once they have stopped.");
    }

    /** A node that was heard of just before it was switched off is heard of a while longer. */
    private static boolean late(FenceState c, Duration lasting) {
        return lasting.compareTo(c.downAfter().multipliedBy(2)) > 0;
    }

    private static FencePlan succeeded(FenceState c, Attempt attempt, String note) {
        return c.node() == Presence.HEARD && late(c, attempt.lasting())
                ? decided(c.attempts(), Verdict.Contradicted, "FencingMethod " + attempt.method() + REFUTED
                        + "Change the method to succeed only if the node is powered off, and test it."
                        + " A node that is a container keeps its boot ID when it restarts."
                        + c.tainted().map(n -> " The node stays out of service. " + FenceTaint.byHand(n)).orElse(""))
                : decided(c.attempts(), Verdict.MethodSucceeded, fenced(attempt) + note);
    }

    private static String fenced(Attempt attempt) {
        return "FencingMethod " + attempt.method() + " has fenced the node.";
    }

    private static FencePlan running(FenceState c, Attempt attempt) {
        var unbegun = c.attempts().subList(0, c.attempts().size() - 1);
        if (c.answer().kind() == Answer.Kind.WAITING && (back(c) || c.over() || !c.awaited())) {
            return next(c, unbegun);
        }
        var overdue = attempt.lasting().compareTo(c.timeout(attempt)) >= 0;
        return switch (c.answer().kind()) {
            case SUCCEEDED, MACHINE_GONE -> c.node() == Presence.REPLACED && c.answer().kind() == Answer.Kind.SUCCEEDED
                    ? next(c, ended(c, attempt, Result.Failed,
                            "A different machine now has the node's name, so it is unknown which one was powered off."))
                    : decided(ended(c, attempt, Result.Succeeded, c.answer().message()),
                            Verdict.MethodSucceeded, fenced(attempt));
            case FAILED -> next(c, ended(c, attempt, Result.Failed, c.answer().message()));
            case NONE -> {
                if (!c.answer().message().isEmpty()) {
                    // Each refusal may have words of its own, and each word that changes is a write: the first stands.
                    yield attempt.message().isEmpty()
                            ? under(c, attempt.hindered(c.answer().message()))
                            : under(c, attempt);
                }
                if (attempt.refused() && overdue) {
                    yield next(c, ended(c, attempt, Result.Refused, attempt.message()));
                }
                if (mayBegin(c, attempt) && gathers(c, attempt)) {
                    yield under(c, attempt.serves().containsAll(c.beside())
                            ? attempt
                            : attempt.serving(c.beside(), c.now()));
                }
                // Written, and for a reason not begun: as if it had not been written. The time of one that was refused
                // runs on while others come first, or the next method would never come.
                yield attempt.refused() && calledFor(c, attempt) ? under(c, attempt) : next(c, unbegun);
            }
            case WAITING, RUNNING -> overdue
                    ? next(c, ended(c, attempt, Result.TimedOut, "The attempt timed out"
                            + Sentences.detail(c.answer().message()) + "."))
                    : new FencePlan(last(c, attempt.hindered("")), Optional.empty(),
                            words(attempt, c.answer().message()));
        };
    }

    private static FencePlan under(FenceState c, Attempt attempt) {
        return new FencePlan(last(c, attempt), Optional.empty(), words(attempt, attempt.message()));
    }

    /** Whether an attempt that was written down is to be begun now: much may have happened since. */
    public static boolean begins(FenceState c, Attempt attempt) {
        return mayBegin(c, attempt) && !gathers(c, attempt);
    }

    private static boolean mayBegin(FenceState c, Attempt attempt) {
        return calledFor(c, attempt) && c.brake().isEmpty() && c.other().isEmpty();
    }

    private static boolean gathers(FenceState c, Attempt attempt) {
        return !c.beside().isEmpty() && c.known().compareTo(GATHERED) < 0
                && (attempt.lasting().compareTo(QUIET) < 0 || !attempt.serves().containsAll(c.beside()));
    }

    private static boolean calledFor(FenceState c, Attempt attempt) {
        return attempt.result() == Result.Running && attempt.lasting().compareTo(c.timeout(attempt)) < 0 && c.awaited()
                && (c.node() == Presence.SILENT || c.node() == Presence.HEARD && c.urgent());
    }

    private static String words(Attempt attempt, String message) {
        return "Fencing the node with " + attempt.method() + ", attempt " + attempt.number()
                + (message.isEmpty() ? "." : ": " + message);
    }

    private static List<Attempt> ended(FenceState c, Attempt attempt, Result result, String message) {
        return last(c, attempt.end(c.now(), result, message));
    }

    private static List<Attempt> last(FenceState c, Attempt attempt) {
        var attempts = new ArrayList<>(c.attempts());
        attempts.set(attempts.size() - 1, attempt);
        return attempts;
    }

    /** Whether the node needs no fence, whoever waits for it. */
    public static boolean back(FenceState c) {
        return c.node() == Presence.ANEW || c.node() == Presence.HEARD && !c.urgent();
    }

    /** Who is back needs no fence; a stop that does not come to an end does, though the node answers. */
    private static FencePlan next(FenceState c, List<Attempt> attempts) {
        if (c.node() == Presence.REPLACED) {
            return decided(attempts, Verdict.NodeReturned,
                    "A different machine now has the node's name. Make sure that the"
                            + " machine with the system UUID in this NodeFence is powered off.");
        }
        if (back(c)) {
            return decided(attempts, Verdict.NodeReturned, c.node() == Presence.ANEW
                    ? "No fence is needed: the node is in a different boot than the one to be"
                            + " fenced, and its kubelet reports which pods have stopped."
                    : "No fence is needed: the node sends heartbeats, and its"
                            + " kubelet reports which pods have stopped.");
        }
        if (!c.awaited()) {
            return decided(attempts, Verdict.NodeReturned, "No group is waiting for this fence any more.");
        }
        if (c.node() == Presence.UNPROVEN) {
            return new FencePlan(attempts, Optional.empty(),
                    "Fencing waits until it is clear whether the node still sends heartbeats.");
        }
        if (c.other().isPresent()) {
            return new FencePlan(attempts, Optional.empty(),
                    "Fencing waits for the result of NodeFence " + c.other().get() + ".");
        }
        if (c.brake().isPresent()) {
            return new FencePlan(attempts, Optional.empty(), c.brake().get());
        }
        for (var method : c.methods()) {
            var tried = Lists.filter(attempts, a -> a.method().equals(method.name()));
            if (tried.size() < method.attempts()) {
                // Not how many there were: the number names what carries the attempt out, and one may have been refused.
                var number = 1 + tried.stream().mapToInt(Attempt::number).max().orElse(0);
                var begun = new Attempt(method.name(), number, c.now(), Optional.empty(), Result.Running, "",
                        c.beside(), Duration.ZERO);
                var all = new ArrayList<>(attempts);
                all.add(begun);
                return new FencePlan(all, Optional.empty(), words(begun, ""));
            }
        }
        // The API server may let it begin by now; what was never used is never used up.
        if (attempts.stream().anyMatch(a -> a.result() == Result.Refused)) {
            return next(c, attempts.stream().filter(a -> a.result() != Result.Refused).toList()).allRefused();
        }
        return decided(attempts, Verdict.MethodsExhausted, c.methods().isEmpty()
                ? "No FencingMethod selects the node. Create one."
                : "Every FencingMethod that selects the node has failed: " + c.methods().stream()
                        .flatMap(m -> attempts.stream().filter(a -> a.method().equals(m.name())).reduce((x, y) -> y)
                                .stream())
                        .map(a -> a.method() + Sentences.detail(a.message())).collect(Collectors.joining(", ")) + ".");
    }

    private static FencePlan decided(List<Attempt> attempts, Verdict verdict, String message) {
        return new FencePlan(attempts, Optional.of(verdict), message);
    }
}
