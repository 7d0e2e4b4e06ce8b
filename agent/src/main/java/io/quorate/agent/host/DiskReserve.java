package io.quorate.agent.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * Spare files, whose inodes and blocks {@link AtomicFile} takes over when the disk is full. A single file that is deleted in need would not
 * do: whatever has filled the disk would take the freed space first.
 */
public record DiskReserve(Path directory) {
    /** Several times the size of an assignment for three nodes, which is the largest kind of file. */
    private static final int SPARE_BYTES = 8192;

    /** Returns the reserve that a directory of the agent's state shares with its siblings. */
    public static DiskReserve beside(Path sibling) {
        return new DiskReserve(sibling.resolveSibling("reserve"));
    }

    /** Creates spare files up to the wanted number, as far as the disk has space, and returns how many there are. */
    public long fill(int wanted) {
        try {
            var _ = PrivateDirectory.create(directory);
            for (var number = 0; number < wanted; number++) {
                if (!isWhole(spare(number))) {
                    Files.move(Files.write(directory.resolve("unfinished"), incompressible()), spare(number),
                            StandardCopyOption.ATOMIC_MOVE);
                }
            }
            return wanted;
        } catch (IOException _) {
            return IntStream.range(0, wanted).mapToObj(this::spare).filter(DiskReserve::isWhole).count();
        }
    }

    /** Overwrites a file in place and waits for the disk, as the use of a spare does. */
    public void probe() throws IOException {
        Files.write(PrivateDirectory.create(directory).resolve("probe"), new byte[1], StandardOpenOption.CREATE,
                StandardOpenOption.WRITE,
                StandardOpenOption.SYNC);
    }

    /** Renames a spare to the target, and returns false if none is left. */
    boolean moveSpareTo(Path target) throws IOException {
        if (!Files.isDirectory(directory) || !Files.isWritable(target.getParent())) {
            return false;
        }
        try (var spares = Files.newDirectoryStream(directory, "spare-*")) {
            for (var spare : spares) {
                try {
                    Files.move(spare, target, StandardCopyOption.ATOMIC_MOVE);
                    return true;
                } catch (NoSuchFileException _) {
                    // Another thread has taken this one.
                }
            }
        }
        return false;
    }

    /** A power cut can leave a new spare empty. */
    private static boolean isWhole(Path spare) {
        return spare.toFile().length() == SPARE_BYTES;
    }

    private Path spare(int number) { return directory.resolve("spare-" + number); }

    private static byte[] incompressible() {
        var bytes = new byte[SPARE_BYTES];
        ThreadLocalRandom.current().nextBytes(bytes);
        return bytes;
    }
}
