package io.quorate.agent.volumes;

import io.quorate.agent.host.Libc;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Ends all writes to a file system whose users have been killed. A node cannot take back a request that it has submitted, so each step
 * waits for the storage, and blocks while that is unreachable.
 */
public final class FileSystemFlush {

    private static final Set<String> JOURNALED_TYPES = Set.of("ext4", "xfs");
    private static final Set<String> NFS_TYPES = Set.of("nfs", "nfs4");
    /** A soft mount gives up on requests that may still arrive. With UDP or several connections, one response says nothing about them. */
    private static final Pattern UNSAFE_NFS_OPTION = Pattern
            .compile("soft|softerr|proto=(udp|rdma).*|nconnect=.*|max_connect=.*");

    private static final long MS_RDONLY = 1;
    private static final long MS_REMOUNT = 32;
    private static final long FS_IOC_SHUTDOWN = 0x8004587DL;
    private static final int SHUTDOWN_NOLOGFLUSH = 2;
    /** More than the size of {@code struct statfs}. */
    private static final int STATFS_BYTES = 256;

    private FileSystemFlush() {}

    static Optional<String> whyUnsupported(Mount mount) {
        if (NFS_TYPES.contains(mount.type())) {
            return mount.options().stream().filter(UNSAFE_NFS_OPTION.asMatchPredicate()).findFirst()
                    .map(option -> mount.point() + " is mounted with the NFS option " + option);
        }
        return JOURNALED_TYPES.contains(mount.type()) && mount.isOnBlockDevice()
                ? Optional.empty()
                : Optional.of(mount.point() + " has the file system " + mount.type());
    }

    /**
     * Flushes a supported file system. One on a block device is unusable afterwards, on all of its mounts, until it is mounted again.
     *
     * @return false if the mount is gone or still has a file open for writing, so that another attempt may succeed
     * @throws IOException if a write has failed. Its request may still be on its way
     */
    public static boolean flush(Mount mount) throws IOException {
        if (!Files.isDirectory(Path.of(mount.point()))) {
            return false;
        }
        var descriptor = Libc.open(mount.point(), Libc.O_RDONLY);
        try (var memory = Arena.ofConfined()) {
            // After an unmount, the same path belongs to the node's own file system.
            var opened = "/proc/self/fd/" + descriptor;
            if (!deviceOf(Path.of(opened)).equals(mount.device())) {
                return false;
            }
            Libc.call("syncfs", descriptor);
            if (NFS_TYPES.contains(mount.type())) {
                // A killed process leaves its request in the socket. The response to this one shows that the server has received it.
                Libc.call("fstatfs", descriptor, memory.allocate(STATFS_BYTES, Long.BYTES).address());
                return true;
            }
            // Either step alone leaves a write for the unmount: ext4 rewrites its superblock, and XFS its log.
            if (!remountReadOnly(memory.allocateFrom(opened))) {
                return false;
            }
            Libc.ioctl(descriptor, FS_IOC_SHUTDOWN, SHUTDOWN_NOLOGFLUSH);
            return true;
        } finally {
            Libc.call("close", descriptor);
        }
    }

    private static boolean remountReadOnly(MemorySegment path) throws Libc.Failure {
        try {
            Libc.call("mount", 0, path.address(), 0, MS_REMOUNT | MS_RDONLY, 0);
            return true;
        } catch (Libc.Failure e) {
            if (e.errno() == Libc.EBUSY) {
                return false;
            }
            throw e;
        }
    }

    /** Decodes the device number as the C library's {@code major} and {@code minor} do. */
    private static String deviceOf(Path file) throws IOException {
        var number = (Long) Files.getAttribute(file, "unix:dev");
        return ((number >> 8) & 0xfff) + ":" + ((number & 0xff) | ((number >> 12) & 0xffffff00L));
    }
}
