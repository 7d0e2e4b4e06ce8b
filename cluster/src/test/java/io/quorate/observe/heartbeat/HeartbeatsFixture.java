package io.quorate.observe.heartbeat;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.quorate.core.state.Heartbeat;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Drives {@link Heartbeats} with a manual clock and the Leases of a fake API server. */
abstract class HeartbeatsFixture {

    static final ZonedDateTime START = ZonedDateTime.parse("2026-11-23T12:00:00Z");

    /** As {@code System.nanoTime()}: the origin means nothing. */
    final AtomicLong clock = new AtomicLong(-7_000_000_000L);
    final Heartbeats heartbeats = new Heartbeats(clock::get, Duration.ofSeconds(20),
            Duration.ofSeconds(60));
    final Map<String, Lease> leases = new HashMap<>();
    int version;
    Integer duration = 40;

    void proven(String... nodes) {
        inContact(1);
        Stream.of(nodes).forEach(n -> lease(n, 10));
    }

    boolean lease(String node, int renewedAfter) { return lease(node, START.plusSeconds(renewedAfter)); }

    /** The node renews, and the watch tells it at once. */
    boolean lease(String node, ZonedDateTime renewed) {
        return heartbeats.onWatchEvent(made(node, renewed));
    }

    /** The node renews, and the watch tells nothing. */
    Lease made(String node, int renewedAfter) {
        return made(node, START.plusSeconds(renewedAfter));
    }

    Lease made(String node, ZonedDateTime renewed) {
        leases.put(node, new LeaseBuilder().withNewMetadata().withName(node)
                .withResourceVersion(Integer.toString(++version)).endMetadata().withNewSpec()
                .withRenewTime(renewed).withLeaseDurationSeconds(duration).endSpec().build());
        return leases.get(node);
    }

    void gone(String node) {
        leases.remove(node);
        heartbeats.onDeleted(node);
    }

    /** The Lease is read, and the answer comes at once. */
    Verdict look(String node) {
        var asked = heartbeats.now();
        if (leases.containsKey(node)) {
            heartbeats.onRead(leases.get(node), asked);
        } else {
            heartbeats.onNotFound(node, asked);
        }
        var heartbeat = heartbeats.of(node);
        var counted = heartbeat.unrenewedFor().minus(heartbeat.allowance());
        return new Verdict(heartbeat.kind(),
                counted.isNegative() && heartbeat.kind() != Heartbeat.Kind.MASS_SILENCE ? Duration.ZERO : counted);
    }

    /** @param silence what counts towards the grace period */
    record Verdict(Heartbeat.Kind kind, Duration silence) {}

    Duration notReadyFor(boolean ready) { return heartbeats.notReadyFor("w1", ready, heartbeats.now()); }

    /** Time passes, and the API server answers each second. */
    void inContact(int seconds) {
        for (int second = 0; second < seconds; second++) {
            away(1);
        }
    }

    /** Time passes, and the API server answers at the end of it. */
    void away(int seconds) {
        clock.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
        heartbeats.onProbe(heartbeats.now(), version);
    }

    static Verdict heard(int secondsAgo) {
        return new Verdict(Heartbeat.Kind.HEARD, Duration.ofSeconds(secondsAgo));
    }

    static Verdict unproven(int seconds) {
        return new Verdict(Heartbeat.Kind.UNPROVEN, Duration.ofSeconds(seconds));
    }

    static Verdict massSilence(int secondsLeft) {
        return new Verdict(Heartbeat.Kind.MASS_SILENCE, Duration.ofSeconds(20 - secondsLeft));
    }
}
