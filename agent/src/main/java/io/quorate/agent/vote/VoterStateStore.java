package io.quorate.agent.vote;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import io.quorate.agent.host.AtomicFile;
import io.quorate.agent.host.DiskSpace;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VoterState;
import io.quorate.json.Json;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What this node must not forget, in a folder of its own. One process alone speaks for it. If anything of it is lost, the node
 * becomes somebody else, who has promised nothing and has no vote yet.
 */
public final class VoterStateStore implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(VoterStateStore.class);
    private static final String PRIVATE = "rwx------";
    private static final String MEMBER = "member";
    /** Whoever waits for the folder has locked it. */
    private static final String NEXT = "next";

    private final Path state;
    private final FileChannel lock;
    private final Member self;
    private final Map<String, VoterState> groups = new ConcurrentHashMap<>();
    /** Groups of which something else may be on the disk, as the last write has failed. */
    private final Set<String> doubtful = ConcurrentHashMap.newKeySet();
    /** Many may write at once, and none once the folder is let go. */
    private final ReadWriteLock open = new ReentrantReadWriteLock();

    private VoterStateStore(Path state, FileChannel lock, String node) throws IOException {
        this.state = state;
        this.lock = lock;
        Files.createDirectories(state);
        var member = state.resolve(MEMBER);
        if (Files.exists(member)) {
            self = member(AtomicFile.read(member), node);
            read();
        } else if (empty()) {
            self = new Member(node, new SecureRandom().nextLong(Long.MAX_VALUE));
            AtomicFile.write(member, Json.write(self));
        } else {
            throw new IllegalArgumentException("file " + MEMBER + " is missing");
        }
    }

    /**
     * Waits until no other process speaks for this folder.
     *
     * @throws IOException if it can't be written to
     */
    public static VoterStateStore open(Path folder, String node) throws IOException {
        Files.createDirectories(folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(PRIVATE)));
        var lock = file(folder, "lock");
        try {
            try (var next = file(folder, NEXT)) {
                next.lock();
                lock.lock();
            }
            var state = folder.resolve("state");
            try {
                return new VoterStateStore(state, lock, node);
            } catch (IllegalArgumentException e) {
                LOG.warn("{}: {}; it is set aside, and this node gets a vote again with the next licence", state,
                        e.getMessage());
                setAside(state);
                return new VoterStateStore(state, lock, node);
            }
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    private static FileChannel file(Path folder, String name) throws IOException {
        return FileChannel.open(folder.resolve(name), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    /** Whether another process waits to speak for this folder. */
    boolean hasSuccessor() throws IOException {
        try (var next = file(state.getParent(), NEXT); var free = next.tryLock()) {
            return free == null;
        } catch (OverlappingFileLockException _) {
            return true;
        }
    }

    /** Why nothing more can be kept, if that is so. */
    Optional<String> problem() {
        return DiskSpace.problem(state.getParent());
    }

    private static void setAside(Path state) throws IOException {
        var number = 1;
        while (Files.exists(state.resolveSibling("broken-" + number))) {
            number++;
        }
        Files.move(state, state.resolveSibling("broken-" + number), StandardCopyOption.ATOMIC_MOVE);
    }

    private static Member member(String text, String node) {
        try {
            var member = Json.read(text, new TypeReference<Member>() {
            });
            if (!node.equals(member.node())) {
                throw new IllegalArgumentException("it is of node " + member.node() + ", and this is " + node);
            }
            return member;
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(MEMBER + ": " + Json.words(e), e);
        }
    }

    private boolean empty() throws IOException {
        try (var files = Files.list(state)) {
            return files.allMatch(AtomicFile::isTemporary);
        }
    }

    private void read() throws IOException {
        try (var files = Files.newDirectoryStream(state)) {
            for (var file : files) {
                var name = file.getFileName().toString();
                if (!name.equals(MEMBER) && !AtomicFile.isTemporary(file)) {
                    try {
                        groups.put(name, VoterStateJson.read(AtomicFile.read(file)));
                    } catch (RuntimeException e) {
                        throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
                    }
                }
            }
        }
    }

    public Member self() { return self; }

    /** Uids of those about which anything was promised. */
    Set<String> groups() {
        return Set.copyOf(groups.keySet());
    }

    /** @param group its uid */
    VoterState get(String group) {
        return groups.getOrDefault(group, VoterState.NONE);
    }

    /**
     * It is on the disk on return, and outlasts a power cut. Of one group, one caller at a time.
     *
     * @throws IOException if the disk is full, or broken, or the folder was let go: then nothing was promised
     */
    void persist(String group, VoterState promises) throws IOException {
        open.readLock().lock();
        try {
            if (!lock.isOpen()) {
                throw new ClosedChannelException();
            }
            if (!promises.equals(groups.get(group)) || doubtful.contains(group)) {
                doubtful.add(group);
                AtomicFile.write(state.resolve(group), VoterStateJson.write(promises));
                doubtful.remove(group);
                groups.put(group, promises);
            }
        } finally {
            open.readLock().unlock();
        }
    }

    /** The group is gone, and no other will have its uid. */
    void remove(String group) throws IOException {
        open.readLock().lock();
        try {
            if (!lock.isOpen()) {
                throw new ClosedChannelException();
            }
            AtomicFile.delete(state.resolve(group));
            groups.remove(group);
        } finally {
            open.readLock().unlock();
        }
    }

    @Override
    public void close() throws IOException {
        open.writeLock().lock();
        try {
            lock.close();
        } finally {
            open.writeLock().unlock();
        }
    }
}
