package io.quorate.agent.host;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A file whose lock tells other processes that this one is running. The kernel releases the lock when the process ends. */
public record LockFile(Path path) {

    /** Blocks until no other process has the lock. Closing the result releases it. */
    public FileChannel lock() throws IOException {
        var channel = open();
        try {
            var _ = channel.lock();
            return channel;
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    public boolean isLocked() throws IOException {
        try (var channel = open(); var lock = channel.tryLock()) {
            return lock == null;
        } catch (OverlappingFileLockException _) {
            return true;
        }
    }

    private FileChannel open() throws IOException {
        return FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }
}
