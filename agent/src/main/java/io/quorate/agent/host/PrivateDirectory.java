package io.quorate.agent.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Creates directories that only their owner can enter. */
public final class PrivateDirectory {

    private PrivateDirectory() {}

    /** Also restricts a directory that exists: agents of 0.1.0 created theirs with mode 0755. */
    public static Path create(Path directory) throws IOException {
        return Files.setPosixFilePermissions(Files.createDirectories(directory),
                PosixFilePermissions.fromString("rwx------"));
    }
}
