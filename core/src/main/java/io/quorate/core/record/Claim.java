package io.quorate.core.record;

import java.time.Instant;
import java.util.Optional;

/** The durable record "epoch e: node n is to be active", written before anything is done about it. */
public record Claim(long epoch, String node, Machine machine, State state, Instant time, String reason) {

    /** Held until another decision, then released; a gate opens only under a held claim of the current epoch. */
    public enum State {
        HELD, RELEASED
    }

    public Claim released(ReleaseReason why) {
        return new Claim(epoch, node, machine, State.RELEASED, time, why.name());
    }

    /** Why it was released, or the one before it; nothing where another version has said why. */
    public Optional<ReleaseReason> left() {
        return ReleaseReason.of(reason);
    }

    public Claim on(Machine now) { return new Claim(epoch, node, now, state, time, reason); }
}
