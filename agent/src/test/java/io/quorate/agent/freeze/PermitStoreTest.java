package io.quorate.agent.freeze;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.wire.Permit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PermitStoreTest {

    private static final Permit PERMIT = new Permit("db", 9, "boot-1", Duration.ofSeconds(999), false);

    @TempDir
    Path dir;
    private PermitStore permits;

    @BeforeEach
    void one_pod() throws IOException {
        permits = new PermitStore(dir, System.out::println);
        permits.put("db-0", PERMIT);
    }

    /** Else a healthy instance would be halted as soon as something else has filled {@code /run}. */
    @Test
    void what_runs_goes_on_where_there_is_no_room_for_another_file() throws IOException {
        noRoomBeside("db-0");
        noRoomBeside("db-1");

        for (var next : new Permit[]{new Permit("db", 10, "boot-1", Duration.ofSeconds(1000), false),
                PERMIT.asExpired()}) {
            permits.renew("db-0", next);

            assertThat(permits.readAll()).isEqualTo(Map.of("db-0", Optional.of(next)));
        }
        assertThatExceptionOfType(IOException.class).isThrownBy(() -> permits.put("db-1", PERMIT));
    }

    private void noRoomBeside(String pod) throws IOException {
        Files.createDirectory(dir.resolve(pod + "." + ProcessHandle.current().pid() + ".half"));
    }
}
