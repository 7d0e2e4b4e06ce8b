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
     * @param duties by group
     */
    record Content(String version, Map<String, Assignment> duties) {}

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final String operator;
    private final Map<String, Assignment> duties = new TreeMap<>();
    private long version;
    private long wakes;

    /** @param operator that no other operator's process has */
    LongPollSlot(String operator) {
        this.operator = operator;
    }

    void put(Assignment duty) {
        lock.lock();
        try {
            if (!duty.equals(duties.put(duty.groupUid(), duty))) {
                change();
            }
        } finally {
            lock.unlock();
        }
    }

    void remove(String group) {
        lock.lock();
        try {
            if (duties.remove(group) != null) {
                change();
            }
        } finally {
            lock.unlock();
        }
    }

    private void change() {
        version++;
        changed.signalAll();
    }

    /** Who waits now waits no longer. */
    void wake() {
        lock.lock();
        try {
            wakes++;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Waits until there is something else than what is known, but not for ever. */
    Content await(String known, Duration patience) throws InterruptedException {
        lock.lock();
        try {
            var left = patience.toNanos();
            var before = wakes;
            while (name().equals(known) && before == wakes && left > 0) {
                left = changed.awaitNanos(left);
            }
            return new Content(name(), Map.copyOf(duties));
        } finally {
            lock.unlock();
        }
    }

    private String name() { return operator + "-" + version; }
}
