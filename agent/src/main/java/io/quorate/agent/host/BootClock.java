package io.quorate.agent.host;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The kernel's time since boot (CLOCK_BOOTTIME). The agent and the guard read the same value from it, and unlike {@code System.nanoTime}
 * it advances while the node is suspended.
 */
public final class BootClock {

    private static final Path BOOT_ID_FILE = Path.of("/proc/sys/kernel/random/boot_id");
    /** Stays open, because the clock is read hundreds of times a second. */
    private static final RandomAccessFile UPTIME_FILE = open("/proc/uptime");

    private BootClock() {}

    private static RandomAccessFile open(String file) {
        try {
            return new RandomAccessFile(file, "r");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the time since the node booted, with a resolution of 10 ms. */
    public static Duration uptime() {
        var text = new byte[64];
        synchronized (UPTIME_FILE) {
            try {
                UPTIME_FILE.seek(0);
                UPTIME_FILE.read(text);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return parseUptime(new String(text, StandardCharsets.US_ASCII));
    }

    /** @param text the uptime in seconds with two decimals, followed by a space and the idle time */
    private static Duration parseUptime(String text) {
        var point = text.indexOf('.');
        return Duration.ofSeconds(Long.parseLong(text, 0, point, 10),
                Long.parseLong(text, point + 1, text.indexOf(' '), 10) * 10_000_000);
    }

    /** Returns the random ID that the kernel generated for this boot. Uptimes are comparable only within one boot. */
    public static String bootId() {
        try {
            return Files.readString(BOOT_ID_FILE).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
