package io.quorate.agent.host;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** This machine's clock: the same for all its processes, and it goes on while the machine sleeps. */
public final class BootClock {

    private static final Path BOOT = Path.of("/proc/sys/kernel/random/boot_id");
    /** Hundreds of times a second somebody asks how late it is: so it stays open. */
    private static final RandomAccessFile UPTIME = open("/proc/uptime");

    private BootClock() {}

    private static RandomAccessFile open(String file) {
        try {
            return new RandomAccessFile(file, "r");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Since it booted. */
    public static Duration uptime() {
        var text = new byte[64];
        synchronized (UPTIME) {
            try {
                UPTIME.seek(0);
                UPTIME.read(text);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return uptime(new String(text, StandardCharsets.US_ASCII));
    }

    /** @param text seconds with two decimals, and what the processors did with them */
    private static Duration uptime(String text) {
        var point = text.indexOf('.');
        return Duration.ofSeconds(Long.parseLong(text, 0, point, 10),
                Long.parseLong(text, point + 1, text.indexOf(' '), 10) * 10_000_000);
    }

    /** The id of this boot: no other has it. */
    public static String bootId() {
        try {
            return Files.readString(BOOT).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
