package io.quorate.core.record;

import io.quorate.core.reason.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** A past decision about who is active: one line of the group's history. */
public record Decision(long epoch, Instant time, Action action, String from, String to, String reason, String evidence,
        Times times) {

    /** Why the node was left that it was on before; nothing if it was on none, or another version has said why. */
    public Optional<ReleaseReason> left() {
        return ReleaseReason.of(reason);
    }

    /** From the last sign of life to the decision to leave. */
    public Optional<Duration> detection() {
        return times.heard().flatMap(h -> times.released().map(r -> span(h, r)));
    }

    /** From the decision to leave to the claim, for which everything had to be proven stopped, or to the fence. */
    public Optional<Duration> stop() {
        return times.released().map(r -> span(r, times.fence().orElse(time)));
    }

    /** From when a fence was asked for to the claim. */
    public Optional<Duration> fence() {
        return times.fence().map(f -> span(f, time));
    }

    /** From the claim to readiness. */
    public Optional<Duration> start() {
        return times.ready().map(r -> span(time, r));
    }

    /** From the last sign of life, or from the decision to leave, to readiness. */
    public Optional<Duration> recovery() {
        return times.heard().or(times::released).flatMap(from -> times.ready().map(r -> span(from, r)));
    }

    /** Returns whether the node was lost at an unknown time, so that the outage may have been longer than {@link #recovery}. */
    public boolean missedBeginning() {
        return times.heard().isEmpty() && left().equals(Optional.of(ReleaseReason.NodeSilent));
    }

    Decision readyAt(Instant now) {
        return new Decision(epoch, time, action, from, to, reason, evidence, times.readyAt(now));
    }

    /** Two operators' clocks may differ. */
    private static Duration span(Instant from, Instant to) {
        return to.isBefore(from) ? Duration.ZERO : Duration.between(from, to);
    }

    /** What the decision was; the names are those of the API. */
    public enum Action {
        Start, Failover, Failback, Move, Resume, Adopt, Rebuild
    }

    /**
     * When what a decision is about happened, as far as it is known.
     *
     * @param heard last sign of life of the node that was left, if that was lost
     * @param released when it was decided to leave
     * @param fence when a fence was asked for, since nothing smaller proved in time that everything had stopped
     * @param ready when all workloads were ready for the first time
     */
    public record Times(Optional<Instant> heard, Optional<Instant> released, Optional<Instant> fence,
            Optional<Instant> ready) {

        public static final Times NONE = new Times(Optional.empty(), Optional.empty(), Optional.empty(),
                Optional.empty());

        public Times readyAt(Instant now) { return new Times(heard, released, fence, Optional.of(now)); }
    }

    /** Returns whether the entry only gave the running instances a new epoch with other voters. */
    public boolean changesVoters() {
        return Reason.VotersChanged.matches(reason);
    }
}
