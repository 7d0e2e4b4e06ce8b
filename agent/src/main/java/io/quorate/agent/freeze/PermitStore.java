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
 * The pods of groups that were started on this node, each with its permit, in files: the agent writes them, the guard reads them.
 * Their folder is best kept in memory, where no slow disk holds them up.
 */
public final class PermitStore {

    private static final String HALF = ".half";

    private final Path folder;
    private final Consumer<String> troubles;
    /** An agent that is being replaced writes them, too. */
    private final String half = "." + ProcessHandle.current().pid() + HALF;

    /** @param troubles is told of permits that can't be read */
    public PermitStore(Path folder, Consumer<String> troubles) throws IOException {
        this.folder = Files.createDirectories(folder);
        this.troubles = troubles;
    }

    /** Whoever reads meanwhile sees the one before, or this one. */
    public synchronized void put(String pod, Permit permit) throws IOException {
        var file = folder.resolve(pod);
        try {
            Files.move(Files.writeString(folder.resolve(pod + half), permit.format()), file,
                    StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            if (!Files.exists(file)) {
                throw e;
            }
            overwrite(file, permit.format());
        }
    }

    /** That needs no room. Whoever reads meanwhile sees none, and never one that holds for too long. */
    private static void overwrite(Path file, String text) throws IOException {
        try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.write(bytes(" ".repeat((int) channel.size())), 0);
            channel.write(bytes(text), 0);
            channel.truncate(text.length());
        }
    }

    private static ByteBuffer bytes(String text) { return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)); }

    /** Why no other pod can get one, if that is so. */
    public Optional<String> problem() {
        return DiskSpace.problem(folder);
    }

    /** The same, unless the pod has ended meanwhile. */
    public synchronized void renew(String pod, Permit permit) throws IOException {
        if (Files.exists(folder.resolve(pod))) {
            put(pod, permit);
        }
    }

    /** The pod has ended. */
    public synchronized void remove(String pod) throws IOException {
        Files.deleteIfExists(folder.resolve(pod));
    }

    /**
     * By the pods' uids. Whose permit can't be read has none.
     *
     * @throws IOException if nobody can tell which pods there are
     */
    public Map<String, Optional<Permit>> readAll() throws IOException {
        var all = new TreeMap<String, Optional<Permit>>();
        try (var files = Files.newDirectoryStream(folder)) {
            for (var file : files) {
                var pod = file.getFileName().toString();
                if (!pod.endsWith(HALF)) {
                    try {
                        all.put(pod, Permit.parse(Files.readString(file)));
                    } catch (NoSuchFileException _) {
                        // It has ended.
                    } catch (IOException e) {
                        troubles.accept("permit of pod " + pod + ": " + e);
                        all.put(pod, Optional.empty());
                    }
                }
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        return all;
    }
}
