package io.quorate.e2e.bench;

import java.time.Duration;
import java.time.Instant;

/** The times of two consecutive commits of a client. */
public record CommitGap(Instant from, Instant to) {
    public Duration length() { return Duration.between(from, to); }
}
