package io.quorate.e2e.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** The directory that all nodes share for one database. It holds the data, the start script, and logs of times. */
record PostgresData(Path dir) {

    static PostgresData create(Path dir) {
        try {
            Files.setPosixFilePermissions(Files.createDirectories(dir), PosixFilePermissions.fromString("rwxrwxrwx"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var _ = Templates.write("postgres.sh", dir, Map.of("BIN", Postgres.programs().toString()));
        return new PostgresData(dir);
    }

    Optional<Instant> firstStartAfter(Instant time) { return firstAfter("starts", time); }

    /** Returns when Pacemaker's fence agent was first called after a time. */
    Optional<Instant> firstFenceAfter(Instant time) {
        return firstAfter("fences", time);
    }

    private Optional<Instant> firstAfter(String log, Instant time) {
        if (!Files.exists(dir.resolve(log))) {
            return Optional.empty();
        }
        try {
            return Files.readAllLines(dir.resolve(log)).stream().map(Long::parseLong).map(Instant::ofEpochMilli)
                    .filter(time::isBefore).findFirst();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
