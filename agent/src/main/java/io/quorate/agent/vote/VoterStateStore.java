package io.quorate.agent.vote;

import io.quorate.agent.host.AtomicFile;
import io.quorate.agent.host.LockFile;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VoterState;
import io.quorate.json.Json;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Persists this node's identity as a voter and its state for each group. An exclusive file lock ensures that only one process votes for
 * the node.
 *
 * <p>
 * A voter that has forgotten a vote could vote twice in one epoch. So if any state file is corrupt or the identity is missing, the store
 * sets all state aside and creates a new {@link Member}, whose votes count in no existing voting configuration.
 *
 * <pre>
 * lock              locked by the process that uses the directory
 * next              locked by a process that is waiting for the directory
 * next-pair-keys    also locked by that process, unless it is an agent of 0.1.0
 * state/member      the node's name and random member number
 * state/GROUP_UID   one {@link VoterStateJson} per group
 * reserve/          see {@link io.quorate.agent.host.DiskReserve}
 * broken-N/         an earlier state directory that was set aside
 * </pre>
 */
public final class VoterStateStore implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(VoterStateStore.class);
    private static final String OWNER_ONLY = "rwx------";
    private static final String MEMBER_FILE = "member";
    private static final String SUCCESSOR_LOCK_FILE = "next";
    private static final String PAIR_KEYS_LOCK_FILE = "next-pair-keys";

    private final Path stateDirectory;
    private final FileChannel directoryLock;
    private final Member self;
    /** By group UID. */
    private final Map<String, VoterState> states = new ConcurrentHashMap<>();
    /** The groups whose last write failed, so that the file may differ from {@link #states}. */
    private final Set<String> dirtyGroups = ConcurrentHashMap.newKeySet();
    /** Writers share this lock and {@link #close} takes it exclusively, so that no write outlasts the directory lock. */
    private final ReadWriteLock closeLock = new ReentrantReadWriteLock();

    private VoterStateStore(Path stateDirectory, FileChannel directoryLock, String node) throws IOException {
        this.stateDirectory = stateDirectory;
        this.directoryLock = directoryLock;
        Files.createDirectories(stateDirectory);
        var memberFile = stateDirectory.resolve(MEMBER_FILE);
        if (Files.exists(memberFile)) {
            self = parseMember(AtomicFile.read(memberFile), node);
            loadStates();
        } else if (isEmpty()) {
            self = new Member(node, new SecureRandom().nextLong(Long.MAX_VALUE));
            AtomicFile.write(memberFile, Json.write(self));
        } else {
            throw new IllegalArgumentException("the file " + MEMBER_FILE + " is missing");
        }
    }

    /**
     * Opens the store. Blocks until no other process holds the directory's lock.
     *
     * @throws IOException if the directory cannot be read or written
     */
    public static VoterStateStore open(Path directory, String node) throws IOException {
        Files.createDirectories(directory,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(OWNER_ONLY)));
        FileChannel directoryLock;
        try (var _ = new LockFile(directory.resolve(PAIR_KEYS_LOCK_FILE)).lock();
                var _ = new LockFile(directory.resolve(SUCCESSOR_LOCK_FILE)).lock()) {
            directoryLock = new LockFile(directory.resolve("lock")).lock();
        }
        try {
            var stateDirectory = directory.resolve("state");
            try {
                return new VoterStateStore(stateDirectory, directoryLock, node);
            } catch (IllegalArgumentException e) {
                LOG.warn(
                        "Cannot use the voter state in {}; setting it aside and starting as a new voter, whose votes count from"
                                + " each group's next epoch: {}",
                        stateDirectory, e.getMessage());
                setAside(stateDirectory);
                return new VoterStateStore(stateDirectory, directoryLock, node);
            }
        } catch (IOException | RuntimeException e) {
            directoryLock.close();
            throw e;
        }
    }

    /** Returns whether another process is waiting in {@link #open}. */
    boolean hasSuccessor() throws IOException {
        return isLocked(SUCCESSOR_LOCK_FILE);
    }

    /** Returns whether the waiting process is an agent of 0.1.0. */
    boolean successorLacksPairKeys() throws IOException {
        return hasSuccessor() && !isLocked(PAIR_KEYS_LOCK_FILE);
    }

    private boolean isLocked(String name) throws IOException {
        return new LockFile(stateDirectory.resolveSibling(name)).isLocked();
    }

    Path directory() { return stateDirectory; }

    private static void setAside(Path stateDirectory) throws IOException {
        var number = 1;
        while (Files.exists(stateDirectory.resolveSibling("broken-" + number))) {
            number++;
        }
        Files.move(stateDirectory, stateDirectory.resolveSibling("broken-" + number), StandardCopyOption.ATOMIC_MOVE);
    }

    private static Member parseMember(String text, String node) {
        Member member;
        try {
            member = Json.readObject(text, Member.class);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("the file " + MEMBER_FILE + " is invalid: " + e.getMessage(), e);
        }
        if (!node.equals(member.node())) {
            throw new IllegalArgumentException(
                    "the state belongs to node " + member.node() + ", but this node is " + node);
        }
        return member;
    }

    private boolean isEmpty() throws IOException {
        try (var files = Files.list(stateDirectory)) {
            return files.allMatch(AtomicFile::isTemporary);
        }
    }

    private void loadStates() throws IOException {
        try (var files = Files.newDirectoryStream(stateDirectory)) {
            for (var file : files) {
                var name = file.getFileName().toString();
                if (!name.equals(MEMBER_FILE) && !AtomicFile.isTemporary(file)) {
                    try {
                        states.put(name, VoterStateJson.read(AtomicFile.read(file)));
                    } catch (RuntimeException e) {
                        throw new IllegalArgumentException("the file " + name + " is invalid: " + e.getMessage(), e);
                    }
                }
            }
        }
    }

    public Member self() { return self; }

    /** Returns the UIDs of the groups that have persisted state. */
    Set<String> groups() {
        return Set.copyOf(states.keySet());
    }

    VoterState get(String groupUid) {
        return states.getOrDefault(groupUid, VoterState.NONE);
    }

    /**
     * Writes the state with fsync, unless it is unchanged. Callers must serialise the calls for one group.
     *
     * @throws IOException if the disk is full or faulty, or the store is closed; the caller must not act on the new state
     */
    void persist(String groupUid, VoterState state) throws IOException {
        closeLock.readLock().lock();
        try {
            requireOpen();
            if (!state.equals(states.get(groupUid)) || dirtyGroups.contains(groupUid)) {
                dirtyGroups.add(groupUid);
                AtomicFile.write(stateDirectory.resolve(groupUid), VoterStateJson.write(state));
                dirtyGroups.remove(groupUid);
                states.put(groupUid, state);
            }
        } finally {
            closeLock.readLock().unlock();
        }
    }

    /** Returns whether a write for the group is in progress or has failed. */
    boolean hasUnfinishedWrite(String groupUid) {
        return dirtyGroups.contains(groupUid);
    }

    /** Deletes the state of a group that was deleted or no longer lists this node. */
    void remove(String groupUid) throws IOException {
        closeLock.readLock().lock();
        try {
            requireOpen();
            AtomicFile.delete(stateDirectory.resolve(groupUid));
            states.remove(groupUid);
        } finally {
            closeLock.readLock().unlock();
        }
    }

    private void requireOpen() throws ClosedChannelException {
        if (!directoryLock.isOpen()) {
            throw new ClosedChannelException();
        }
    }

    @Override
    public void close() throws IOException {
        closeLock.writeLock().lock();
        try {
            directoryLock.close();
        } finally {
            closeLock.writeLock().unlock();
        }
    }
}
