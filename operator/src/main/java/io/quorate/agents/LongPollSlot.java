package io.quorate.agents;

import io.quorate.wire.Assignment;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** Holds the current assignments of one node. The long poll of the node's agent blocks here until they change. */
final class LongPollSlot {

    /**
     * All assignments of the node at one moment.
     *
     * @param version differs after every change, and between operator processes
     * @param assignments the assignments by group UID
     */
    record Snapshot(String version, Map<String, Assignment> assignments) {}

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final String instanceId;
    private final Map<String, Assignment> assignments = new TreeMap<>();
    private long version;
    private long wakeCount;

    /** @param instanceId unique to this operator process */
    LongPollSlot(String instanceId) {
        this.instanceId = instanceId;
    }

    void put(Assignment assignment) {
        lock.lock();
        try {
            if (!assignment.equals(assignments.put(assignment.groupUid(), assignment))) {
                advanceVersion();
            }
        } finally {
            lock.unlock();
        }
    }

    void remove(String groupUid) {
        lock.lock();
        try {
            if (assignments.remove(groupUid) != null) {
                advanceVersion();
            }
        } finally {
            lock.unlock();
        }
    }

    private void advanceVersion() {
        version++;
        changed.signalAll();
    }

    /** Ends the long polls that are waiting now, so that the agent syncs again at once. */
    void wake() {
        lock.lock();
        try {
            wakeCount++;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Blocks until the version differs from the known one, {@link #wake} is called, or {@code maxWait} has passed. */
    Snapshot await(String knownVersion, Duration maxWait) throws InterruptedException {
        lock.lock();
        try {
            var remainingNanos = maxWait.toNanos();
            var wakeCountAtStart = wakeCount;
            while (versionTag().equals(knownVersion) && wakeCountAtStart == wakeCount && remainingNanos > 0) {
                remainingNanos = changed.awaitNanos(remainingNanos);
            }
            return new Snapshot(versionTag(), Map.copyOf(assignments));
        } finally {
            lock.unlock();
        }
    }

    private String versionTag() { return instanceId + "-" + version; }
}
