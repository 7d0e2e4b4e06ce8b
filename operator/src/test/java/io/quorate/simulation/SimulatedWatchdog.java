package io.quorate.simulation;

import java.time.Duration;
import java.util.Optional;

/** A watchdog device of Linux. All times are the machine's uptime. */
final class SimulatedWatchdog {

    private Optional<Duration> firesAt = Optional.empty();
    /** The timeout of the open device; empty while no process has it open. */
    private Optional<Duration> timeout = Optional.empty();

    /** Opens the device if necessary. */
    void feed(Duration nextTimeout, Duration now) {
        timeout = Optional.of(nextTimeout);
        firesAt = Optional.of(now.plus(nextTimeout));
    }

    /** Linux feeds a watchdog that is closed without being disarmed. */
    void close(Duration now) {
        timeout.ifPresent(last -> feed(last, now));
        timeout = Optional.empty();
    }

    void disarm() {
        firesAt = Optional.empty();
        timeout = Optional.empty();
    }

    boolean isArmed() { return firesAt.isPresent(); }

    boolean firesBy(Duration time) { return firesAt.filter(at -> at.compareTo(time) <= 0).isPresent(); }
}
