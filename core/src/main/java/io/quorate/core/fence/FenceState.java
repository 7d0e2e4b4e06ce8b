package io.quorate.core.fence;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * All that is known of one request to establish that a boot of a node has ended.
 *
 * @param now to be written; how long something has lasted, the attempts say
 * @param refuted why it was said to have ended and had not, if that was ever seen; as it was written then
 * @param refused whether every method has failed or was refused, and none has begun since
 * @param attested who says so, if a person does
 * @param urgent whether the node answers and is fenced nevertheless, for a stop that did not come to an end
 * @param awaited whether a group or a person waits for it
 * @param known for how long this operator has known of it
 * @param node whether that boot is still what is there
 * @param other the fence of the same node that is being carried out, of which there is one at a time
 * @param brake why it does not begin yet
 * @param beside uids of the other requests for the same boot that are not decided
 * @param served the attempt of another request that has served this one, with success
 * @param attempts what was tried, in order; only the last one may be running
 * @param methods what can be tried, in order
 * @param answer of what carries out the last attempt, if that is running or had no answer in time
 * @param tainted the name of the node, if it carries Quorate's own out-of-service taint
 * @param downAfter silence after which the node counts as down
 */
public record FenceState(Instant now, Optional<String> refuted, boolean refused, Optional<Word> attested,
        boolean urgent,
        boolean awaited, Duration known,
        Presence node,
        Optional<String> other, Optional<String> brake, List<String> beside, Optional<Attempt> served,
        List<Attempt> attempts, List<Method> methods, Answer answer,
        Optional<String> tainted, Duration downAfter) {

    /** What is heard of the node. */
    public enum Presence {
        /** Nothing. */
        SILENT,
        /** Nothing yet, since the API server answers again, or as of most nodes: that may be our own blindness. */
        UNPROVEN,
        /** This very boot of it. */
        HEARD,
        /** A later boot of the same machine. */
        ANEW,
        /** Another machine has the node's name. */
        REPLACED
    }

    /**
     * A person's word that the boot has ended.
     *
     * @param lasting how long this operator has known of it
     * @param renewal of the node's Lease, the last when the word was first seen
     * @param outlived whether the node has renewed its Lease since
     */
    public record Word(String by, Duration lasting, String renewal, boolean outlived) {}

    /** How a node can be fenced; {@code attempts} times for {@code timeout} each. */
    public record Method(String name, int attempts, Duration timeout) {}

    /**
     * One use of a method, numbered from 1 by method.
     *
     * @param began as it was written, by whatever clock; for people, as is {@code ended}
     * @param serves uids of other requests for the same boot that were there before it began: the pods that they cover
     *            were deleted before, too
     * @param lasting how long this operator has seen it running, or over
     */
    public record Attempt(String method, int number, Instant began, Optional<Instant> ended, Result result,
            String message, List<String> serves, Duration lasting) {

        public Attempt {
            serves = List.copyOf(serves);
        }

        Attempt end(Instant now, Result how, String why) {
            return new Attempt(method, number, began, Optional.of(now), how, why, serves, Duration.ZERO);
        }

        /** Whether the API server has not let it begin until now. */
        public boolean refused() {
            return result == Result.Running && !message.isEmpty();
        }

        /** Why it cannot be begun; empty once it is. */
        Attempt hindered(String why) {
            return new Attempt(method, number, began, ended, result, why, serves, lasting);
        }

        /** As if it had been written only now, with those that have asked since. */
        Attempt serving(List<String> all, Instant now) {
            return new Attempt(method, number, now, ended, result, message, all, Duration.ZERO);
        }

        public Attempt lasting(Duration time) {
            return new Attempt(method, number, began, ended, result, message, serves, time);
        }
    }

    /** What came of an attempt. The names are those of the API. */
    public enum Result {
        Running, Succeeded, Failed, TimedOut,
        /** The API server did not let it begin in all its time. */
        Refused
    }

    /** What those who carry an attempt out say of it. */
    public record Answer(Kind kind, String message) {

        /** Of an answer. */
        public enum Kind {
            /** Nobody has begun with it; the message says why it could not be begun just now. */
            NONE,
            /** Somebody is asked, and has done nothing yet: it can be taken back. */
            WAITING, RUNNING, SUCCEEDED,
            /** It has succeeded, and means the machine that had the node's name when it began, whatever has it now. */
            MACHINE_GONE, FAILED;

            boolean succeeded() {
                return this == SUCCEEDED || this == MACHINE_GONE;
            }
        }
    }

    /** What is decided. The names are the reasons of the API. */
    public enum Verdict {
        MethodSucceeded(true), Attested(true),
        /** It is said to have ended, and this very boot is heard of. */
        Contradicted(false),
        /** Every method has been tried as often as it may. */
        MethodsExhausted(false),
        /** The node is back by itself, and its kubelet proves what has stopped; or no group waits any more. */
        NodeReturned(false);

        private final boolean good;

        Verdict(boolean good) {
            this.good = good;
        }

        /** Whether it is evidence. */
        public boolean good() {
            return good;
        }
    }

    public FenceState {
        beside = List.copyOf(beside);
        attempts = List.copyOf(attempts);
        methods = List.copyOf(methods);
    }

    public FenceState with(Answer next) {
        return new FenceState(now, refuted, refused, attested, urgent, awaited, known, node, other, brake, beside,
                served, attempts, methods, next, tainted, downAfter);
    }

    /** Whether that boot is over. */
    public boolean over() {
        return node == Presence.ANEW || node == Presence.REPLACED;
    }

    /** How long the attempt may take; none if its method is gone. */
    public Duration timeout(Attempt attempt) {
        return methods.stream().filter(m -> m.name().equals(attempt.method())).map(Method::timeout).findFirst()
                .orElse(Duration.ZERO);
    }

    /** The last attempt, if what carries it out may yet have something to say. */
    public Optional<Attempt> open() {
        return last(Result.Running).or(() -> last(Result.TimedOut));
    }

    /** The last attempt, if this is how it stands with it. */
    public Optional<Attempt> last(Result result) {
        return attempts.isEmpty()
                ? Optional.empty()
                : Optional.of(attempts.getLast()).filter(a -> a.result() == result);
    }
}
