package io.quorate.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CredentialsTest {

    @TempDir
    Path dir;

    /** A client that is made then trusts nobody, however long it waits. */
    @Test
    void a_certificate_that_is_still_being_written_is_not_there() throws IOException {
        var credentials = new Credentials(dir, "https://127.0.0.1", List.of());
        assertThat(credentials.certified()).isFalse();

        Files.createFile(credentials.certificate());
        assertThat(credentials.certified()).isFalse();

        // What the API server writes next.
        Files.createFile(dir.resolve("apiserver.key"));
        assertThat(credentials.certified()).isTrue();
    }
}
