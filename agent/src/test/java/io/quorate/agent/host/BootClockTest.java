package io.quorate.agent.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class BootClockTest {

    private static Duration told() throws IOException {
        return Duration.parse("PT" + Files.readString(Path.of("/proc/uptime")).split(" ", 2)[0] + "S");
    }

    @Test
    void its_clock_goes_on_as_the_kernel_tells() throws IOException {
        var began = BootClock.uptime();
        Awaitility.await().until(() -> BootClock.uptime().compareTo(began) > 0);

        var before = told();
        assertThat(BootClock.uptime()).isBetween(before, told());
    }
}
