package io.quorate.agents;

import io.quorate.wire.Assignment;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** What one node's agent is to know now. The agent waits here until that has changed. */
final class LongPollSlot {

    /**
     * All that there is.
     *
     * @param version another one each time, also of another operator
     * @param assignments by group
     */
    record Snapshot(String version, Map<String, Assignment> assignments) {}

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final String instanceId;
    private final Map<String, Assignment> assignments = new TreeMap<>();
    private long version;
    private long wakeCount;

    /** @param operator that no other operator's process has */
    LongPollSlot(String operator) {
        this.instanceId = operator;
    }

    void put(Assignment duty) {
        lock.lock();
        try {
            if (!duty.equals(assignments.put(duty.groupUid(), duty))) {
                advanceVersion();
            }
        } finally {
            lock.unlock();
        }
    }

    void remove(String group) {
        lock.lock();
        try {
            if (assignments.remove(group) != null) {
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

    /** Who waits now waits no longer. */
    void wake() {
        lock.lock();
        try {
            wakeCount++;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Waits until there is something else than what is known, but not for ever. */
    Snapshot await(String known, Duration patience) throws InterruptedException {
        lock.lock();
        try {
            var left = patience.toNanos();
            var before = wakeCount;
            while (versionTag().equals(known) && before == wakeCount && left > 0) {
                left = changed.awaitNanos(left);
            }
            return new Snapshot(versionTag(), Map.copyOf(assignments));
        } finally {
            lock.unlock();
        }
    }

    private String versionTag() { return instanceId + "-" + version; }
}
