package io.quorate.agent.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class BootClockTest {

    private static Duration kernelUptime() throws IOException {
        return Duration.parse("PT" + Files.readString(Path.of("/proc/uptime")).split(" ", 2)[0] + "S");
    }

    @Test
    void the_uptime_advances_and_matches_the_kernel() throws IOException {
        var start = BootClock.uptime();
        Awaitility.await().until(() -> BootClock.uptime().compareTo(start) > 0);

        var before = kernelUptime();
        assertThat(BootClock.uptime()).isBetween(before, kernelUptime());
    }
}
