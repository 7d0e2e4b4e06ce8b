package io.quorate.agent.freeze;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.wire.Permit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PauseDetectorTest {

    private static final Permit PERMIT = permit(Duration.ofSeconds(68));

    @TempDir
    Path dir;

    private Duration now = Duration.ofSeconds(60);
    private PauseDetector detector;

    private static Permit permit(Duration expiresAt) { return new Permit("3f0c", 7, "boot-1", expiresAt, false); }

    @BeforeEach
    void takeFirstReading() throws IOException {
        detector = new PauseDetector(Files.createFile(dir.resolve("rtc")), () -> now);
        assertThat(checkAt("1000")).isFalse();
    }

    private boolean checkAt(String hardwareTime) throws IOException {
        Files.writeString(dir.resolve("rtc"), hardwareTime + "\n");
        return detector.check(List.of(Optional.of(PERMIT)));
    }

    @Test
    void a_tick_a_slow_process_and_a_clock_that_is_set_back_are_no_pause() throws IOException {
        assertThat(checkAt("1001")).isFalse();
        now = now.plusSeconds(5);
        assertThat(checkAt("1006")).isFalse();
        assertThat(checkAt("900")).isFalse();
    }

    @Test
    void short_pauses_add_up_and_shorten_the_permit_by_their_length() throws IOException {
        assertThat(checkAt("1004")).isTrue();
        assertThat(detector.hasExpired(PERMIT, now.plusSeconds(4))).isFalse();
        assertThat(detector.hasExpired(PERMIT, now.plusSeconds(5))).isTrue();

        assertThat(checkAt("1010")).isTrue();
        assertThat(detector.hasExpired(PERMIT, now)).isTrue();
    }

    @Test
    void a_renewal_counts_only_if_its_votes_must_be_newer_than_the_pause() throws IOException {
        checkAt("1030");

        assertThat(detector.hasExpired(permit(Duration.ofSeconds(70)), now)).isTrue();
        assertThat(detector.hasExpired(permit(Duration.ofSeconds(72)), now)).isFalse();
        assertThat(detector.hasExpired(permit(Permit.UNLIMITED), now)).isFalse();
    }

    @Test
    void a_failed_reading_does_not_hide_a_pause() throws IOException {
        assertThat(checkAt("invalid")).isFalse();
        assertThat(checkAt("1030")).isTrue();
    }
}
