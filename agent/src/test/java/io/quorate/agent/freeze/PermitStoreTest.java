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
    void storeOnePermit() throws IOException {
        permits = new PermitStore(dir, System.out::println);
        permits.put("db-0", PERMIT);
    }

    /** Otherwise a healthy pod would be self-fenced as soon as another process fills {@code /run}. */
    @Test
    void existing_permits_are_renewed_on_a_full_file_system() throws IOException {
        blockTemporaryFile("db-0");
        blockTemporaryFile("db-1");

        for (var next : new Permit[]{new Permit("db", 10, "boot-1", Duration.ofSeconds(1000), false),
                PERMIT.asExpired()}) {
            permits.renew("db-0", next);

            assertThat(permits.readAll()).isEqualTo(Map.of("db-0", Optional.of(next)));
        }
        assertThatExceptionOfType(IOException.class).isThrownBy(() -> permits.put("db-1", PERMIT));
    }

    @Test
    void a_permit_is_replaced_by_a_rename_so_that_an_open_reader_sees_the_whole_old_one() throws IOException {
        try (var reader = Files.newBufferedReader(dir.resolve("db-0"))) {
            permits.renew("db-0", PERMIT.asExpired());

            assertThat(reader.readLine()).isEqualTo(PERMIT.format().strip());
        }
        assertThat(permits.readAll()).isEqualTo(Map.of("db-0", Optional.of(PERMIT.asExpired())));
    }

    @Test
    void a_late_renewal_does_not_recreate_a_removed_permit() throws IOException {
        permits.remove("db-0");

        permits.renew("db-0", PERMIT);

        assertThat(permits.readAll()).isEmpty();
    }

    @Test
    void a_pod_with_an_unreadable_file_is_listed_without_a_permit() throws IOException {
        Files.createDirectory(dir.resolve("db-1"));

        assertThat(permits.readAll()).isEqualTo(Map.of("db-0", Optional.of(PERMIT), "db-1", Optional.empty()));
    }

    private void blockTemporaryFile(String podUid) throws IOException {
        Files.createDirectory(dir.resolve(podUid + "." + ProcessHandle.current().pid() + ".half"));
    }
}
