package io.quorate.agent.freeze;

import io.quorate.agent.host.DiskSpace;
import io.quorate.wire.Permit;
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
import java.util.function.Consumer;

/**
 * The permits of the pods that were admitted on this node, one file per pod UID. The agent writes the files and the guard reads them.
 * The directory belongs on a memory file system, where a slow disk cannot delay a renewal.
 */
public final class PermitStore {

    private static final String TEMPORARY_SUFFIX = ".half";

    private final Path directory;
    private final Consumer<String> errors;
    /** Contains the process ID, because an agent that is being replaced may still write to the same directory. */
    private final String ownTemporarySuffix = "." + ProcessHandle.current().pid() + TEMPORARY_SUFFIX;

    /** @param errors receives a message for each permit file that cannot be read */
    public PermitStore(Path directory, Consumer<String> errors) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.errors = errors;
    }

    /** Replaces the permit with an atomic rename. If the file system is full, overwrites an existing permit in place. */
    public synchronized void put(String podUid, Permit permit) throws IOException {
        var file = directory.resolve(podUid);
        try {
            Files.move(Files.writeString(directory.resolve(podUid + ownTemporarySuffix), permit.format()), file,
                    StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            if (!Files.exists(file)) {
                throw e;
            }
            overwrite(file, permit.format());
        }
    }

    /**
     * Needs no free space. Blanks the file first, so that a concurrent reader may see an invalid permit, but never a mix of two permits
     * that expires too late.
     */
    private static void overwrite(Path file, String text) throws IOException {
        try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.write(bytes(" ".repeat((int) channel.size())), 0);
            channel.write(bytes(text), 0);
            channel.truncate(text.length());
        }
    }

    private static ByteBuffer bytes(String text) { return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)); }

    /** Returns why no permit can be created for another pod, or empty if one can. */
    public Optional<String> problem() {
        return DiskSpace.problem(directory);
    }

    /** Replaces an existing permit. Does nothing if the pod has terminated and its permit has been removed. */
    public synchronized void renew(String podUid, Permit permit) throws IOException {
        if (Files.exists(directory.resolve(podUid))) {
            put(podUid, permit);
        }
    }

    /** Removes the permit of a pod that has terminated. */
    public synchronized void remove(String podUid) throws IOException {
        Files.deleteIfExists(directory.resolve(podUid));
    }

    /**
     * Returns the permits by pod UID. The value is empty for a pod whose file is unreadable or malformed.
     *
     * @throws IOException if the directory cannot be listed
     */
    public Map<String, Optional<Permit>> readAll() throws IOException {
        var permits = new TreeMap<String, Optional<Permit>>();
        try (var files = Files.newDirectoryStream(directory)) {
            for (var file : files) {
                var podUid = file.getFileName().toString();
                if (!podUid.endsWith(TEMPORARY_SUFFIX)) {
                    try {
                        permits.put(podUid, Permit.parse(Files.readString(file)));
                    } catch (NoSuchFileException _) {
                        // The pod has terminated since the directory was listed.
                    } catch (IOException e) {
                        errors.accept("Cannot read the permit of pod " + podUid + "; treating it as expired: " + e);
                        permits.put(podUid, Optional.empty());
                    }
                }
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        return permits;
    }
}
