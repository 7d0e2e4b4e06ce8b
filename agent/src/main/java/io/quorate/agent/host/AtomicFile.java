package io.quorate.agent.host;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Set;

/** Writes files so that a reader never sees partial content and a power failure loses nothing. Callers must serialise writes to a file. */
public final class AtomicFile {

    private static final String TEMPORARY_SUFFIX = ".half";
    private static final Set<PosixFilePermission> OWNER_ONLY = Set.of(PosixFilePermission.OWNER_READ,
            PosixFilePermission.OWNER_WRITE);

    private AtomicFile() {}

    /**
     * Writes a temporary file, fsyncs it, renames it to the target, and fsyncs the directory. The content is durable on return. If the disk
     * is full, the temporary file comes from the {@link DiskReserve}.
     */
    public static void write(Path file, String text) throws IOException {
        var temporary = file.resolveSibling(file.getFileName() + TEMPORARY_SUFFIX);
        try {
            overwrite(temporary, text);
        } catch (IOException e) {
            if (!DiskReserve.beside(file.getParent()).moveSpareTo(temporary)) {
                throw e;
            }
            overwrite(temporary, text);
        }
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        fsyncDirectory(file.getParent());
    }

    /** Truncates the file only after the write, so that it keeps its blocks. */
    private static void overwrite(Path temporary, String text) throws IOException {
        try (var channel = FileChannel.open(temporary, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            Files.setPosixFilePermissions(temporary, OWNER_ONLY);
            var bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.truncate(bytes.limit()).force(true);
        }
    }

    /** Deletes the file if it exists. The deletion is durable on return. */
    public static void delete(Path file) throws IOException {
        if (Files.deleteIfExists(file)) {
            fsyncDirectory(file.getParent());
        }
    }

    private static void fsyncDirectory(Path directory) throws IOException {
        try (var entries = FileChannel.open(directory, StandardOpenOption.READ)) {
            entries.force(true);
        }
    }

    /** Returns whether this is the temporary file of a write that is in progress or was interrupted. */
    public static boolean isTemporary(Path file) {
        return file.toString().endsWith(TEMPORARY_SUFFIX);
    }

    /** Replaces malformed UTF-8 instead of throwing, so that the caller's parser reports a corrupt file as corrupt and not as an I/O error. */
    public static String read(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }
}
