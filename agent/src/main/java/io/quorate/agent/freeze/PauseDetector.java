package io.quorate.agent.freeze;

import io.quorate.wire.Permit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Detects that a hypervisor has paused the machine. The uptime stops during a pause, so a permit would outlast the votes that it
 * rests on. The hardware clock keeps running on most hypervisors, and shows how much time the uptime has missed.
 *
 * <p>This only shortens permits, and no proof relies on it. Without a hardware clock it detects nothing. Not thread-safe.
 */
final class PauseDetector {

    /** The hardware clock counts whole seconds. */
    private static final Duration RESOLUTION = Duration.ofSeconds(1);
    /** A permit that ends this much later may still rest on votes from before the pause: permits are cached, and votes lag. */
    private static final Duration RENEWAL_LAG = Duration.ofSeconds(3);

    /** @param lastExpiry permits that end up to this uptime were granted before the pause */
    private record Pause(Duration length, Duration lastExpiry) {}

    private final Path hardwareClock;
    private final boolean available;
    private final Supplier<Duration> uptime;
    /** By group UID. */
    private final Map<String, Pause> pauses = new HashMap<>();
    /** An upper bound for the hardware clock minus the uptime, as of the last check. */
    private Optional<Duration> maxOffset = Optional.empty();

    /** @param hardwareClock a file that contains the hardware clock's time in seconds */
    PauseDetector(Path hardwareClock, Supplier<Duration> uptime) {
        this.hardwareClock = hardwareClock;
        this.uptime = uptime;
        available = Files.isReadable(hardwareClock);
    }

    /** Returns whether the machine was paused since the last call. Reads no clock unless a permit expires. */
    boolean check(Collection<Optional<Permit>> permits) {
        var expiries = new HashMap<String, Duration>();
        for (var permit : permits) {
            if (permit.isPresent() && permit.get().hasExpiry()) {
                expiries.put(permit.get().groupUid(), permit.get().expiresAt());
            }
        }
        pauses.keySet().retainAll(expiries.keySet());
        if (!available || expiries.isEmpty()) {
            maxOffset = Optional.empty();
            return false;
        }
        var missed = missedTime();
        if (missed.compareTo(RESOLUTION) < 0) {
            return false;
        }
        for (var group : expiries.entrySet()) {
            var earlier = pauses.get(group.getKey());
            var length = earlier != null && group.getValue().compareTo(earlier.lastExpiry()) <= 0
                    ? missed.plus(earlier.length())
                    : missed;
            pauses.put(group.getKey(), new Pause(length, group.getValue().plus(RENEWAL_LAG)));
        }
        return true;
    }

    /** Returns a lower bound for the time that the uptime has missed since the last check. */
    private Duration missedTime() {
        try {
            var before = uptime.get();
            var clock = Duration.ofSeconds(Long.parseLong(Files.readString(hardwareClock).strip()));
            var minOffset = clock.minus(uptime.get());
            var missed = minOffset.minus(maxOffset.orElse(minOffset));
            maxOffset = Optional.of(clock.plus(RESOLUTION).minus(before));
            return missed;
        } catch (IOException | RuntimeException _) {
            // The next reading is compared with the last one that succeeded.
            return Duration.ZERO;
        }
    }

    /** Returns whether the permit would have expired by now if the uptime had kept running. */
    boolean hasExpired(Permit permit, Duration now) {
        var pause = pauses.get(permit.groupUid());
        return pause != null && permit.expiresAt().compareTo(pause.lastExpiry()) <= 0
                && now.plus(pause.length()).compareTo(permit.expiresAt()) >= 0;
    }
}
