package io.quorate.agent.host;

import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * What enforcing permits needs from the node.
 *
 * @param cgroupRoot the mount point of the cgroup file system
 * @param uptime the time since the boot that {@code bootId} identifies
 */
public record Host(Path cgroupRoot, String bootId, Supplier<Duration> uptime) {

    /** Returns the node on which this process runs. */
    public static Host current(Path cgroupRoot) {
        return new Host(cgroupRoot, BootClock.bootId(), BootClock::uptime);
    }
}
