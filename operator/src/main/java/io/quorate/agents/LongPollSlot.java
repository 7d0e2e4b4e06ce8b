package io.quorate.agents;

import io.quorate.wire.Assignment;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Holds the current assignments of one node. The long poll of the node's agent blocks here until they change. */
final class LongPollSlot {

    /**
     * All assignments of the node at one moment.
     *
     * @param version differs after every change, and between operator processes
     * @param assignments the assignments by group UID
     */
    record Snapshot(String version, Map<String, Assignment> assignments) {}

    private final String instanceId;
    private final Map<String, Assignment> assignments = new TreeMap<>();
    private long version;
    private long wakeCount;

    /** @param instanceId unique to this operator process */
    LongPollSlot(String instanceId) {
        this.instanceId = instanceId;
    }

    synchronized void put(Assignment assignment) {
        if (!assignment.equals(assignments.put(assignment.groupUid(), assignment))) {
            version++;
            notifyAll();
        }
    }

    synchronized void remove(String groupUid) {
        if (assignments.remove(groupUid) != null) {
            version++;
            notifyAll();
        }
    }

    /** Ends the long polls that are waiting now, so that the agent syncs again at once. */
    synchronized void wake() {
        wakeCount++;
        notifyAll();
    }

    /** Blocks until the version differs from the known one, {@link #wake} is called, or {@code maxWait} has passed. */
    synchronized Snapshot await(String knownVersion, Duration maxWait) throws InterruptedException {
        var deadline = System.nanoTime() + maxWait.toNanos();
        var wakeCountAtStart = wakeCount;
        while (versionTag().equals(knownVersion) && wakeCountAtStart == wakeCount && deadline - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
        }
        return new Snapshot(versionTag(), Map.copyOf(assignments));
    }

    private String versionTag() { return instanceId + "-" + version; }
}
