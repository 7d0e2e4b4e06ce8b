package io.quorate.agent.host;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * One small text file per pod UID, through which the agent and the guard communicate. The directory belongs on a memory file system,
 * where a slow disk cannot delay a write. Callers must serialise their writes.
 */
public final class PodFiles {

    private static final String TEMPORARY_SUFFIX = ".half";

    private final Path directory;
    /** Contains the process ID, because a process that is being replaced may still write to the same directory. */
    private final String ownTemporarySuffix = "." + ProcessHandle.current().pid() + TEMPORARY_SUFFIX;

    public PodFiles(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
    }

    public Path directory() { return directory; }

    /** Replaces the file with an atomic rename. If the file system is full, overwrites an existing file in place. */
    public void put(String podUid, String text) throws IOException {
        var file = directory.resolve(podUid);
        try {
            Files.move(Files.writeString(directory.resolve(podUid + ownTemporarySuffix), text), file,
                    StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            if (!Files.exists(file)) {
                throw e;
            }
            overwrite(file, text);
        }
    }

    /**
     * Needs no free space. Blanks the file first, so that a concurrent reader may see an invalid text, but never a mix of two deadlines
     * that is too late.
     */
    private static void overwrite(Path file, String text) throws IOException {
        try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.write(bytes(" ".repeat((int) channel.size())), 0);
            channel.truncate(channel.write(bytes(text), 0));
        }
    }

    private static ByteBuffer bytes(String text) { return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)); }

    public boolean contains(String podUid) { return Files.exists(directory.resolve(podUid)); }

    public void remove(String podUid) throws IOException { Files.deleteIfExists(directory.resolve(podUid)); }

    /**
     * Returns the parsed files by pod UID. The value is empty for a file that is unreadable or malformed.
     *
     * @param unreadable receives the pod UID and the error of each file that cannot be read
     * @throws IOException if the directory cannot be listed
     */
    public <T> Map<String, Optional<T>> readAll(Function<String, Optional<T>> parser,
            BiConsumer<String, IOException> unreadable) throws IOException {
        var values = new TreeMap<String, Optional<T>>();
        try (var files = Files.newDirectoryStream(directory)) {
            for (var file : files) {
                var podUid = file.getFileName().toString();
                if (!podUid.endsWith(TEMPORARY_SUFFIX)) {
                    try {
                        values.put(podUid, parser.apply(Files.readString(file)));
                    } catch (NoSuchFileException _) {
                        // The pod has terminated since the directory was listed.
                    } catch (IOException e) {
                        unreadable.accept(podUid, e);
                        values.put(podUid, Optional.empty());
                    }
                }
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        return values;
    }
}
