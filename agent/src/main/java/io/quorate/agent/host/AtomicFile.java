package io.quorate.agent.host;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Files that are never seen half written, and that outlast a power cut. One caller at a time for each file. */
public final class AtomicFile {

    private static final String HALF = ".half";

    private AtomicFile() {}

    /** It is on the disk on return. */
    public static void write(Path file, String text) throws IOException {
        var half = file.resolveSibling(file.getFileName() + HALF);
        try (var channel = FileChannel.open(half, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.WRITE)) {
            var bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
        Files.move(half, file, StandardCopyOption.ATOMIC_MOVE);
        keepNames(file.getParent());
    }

    /** It is gone for good on return. */
    public static void delete(Path file) throws IOException {
        if (Files.deleteIfExists(file)) {
            keepNames(file.getParent());
        }
    }

    private static void keepNames(Path folder) throws IOException {
        try (var names = FileChannel.open(folder, StandardOpenOption.READ)) {
            names.force(true);
        }
    }

    /** What a write that was cut off has left. */
    public static boolean isTemporary(Path file) {
        return file.toString().endsWith(HALF);
    }

    /** What is broken is told by what reads it. */
    public static String read(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }
}
