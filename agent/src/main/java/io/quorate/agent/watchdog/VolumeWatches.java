package io.quorate.agent.watchdog;

import io.quorate.core.state.NodeStorage;
import java.io.IOException;
import java.util.Set;

/** The agent's side of the watchdog. */
public interface VolumeWatches {

    /** The implementation for an agent without {@code agent.watchdog}. */
    VolumeWatches NONE = new VolumeWatches() {
        @Override
        public void renew() {}

        @Override
        public Set<String> groups() { return Set.of(); }

        @Override
        public void removeGroup(String groupUid, boolean deleted) {}

        @Override
        public boolean canHandOver() { return true; }

        @Override
        public NodeStorage report() { return NodeStorage.NONE; }
    };

    /** Creates, renews and removes the watches, as the assignments and leases require. */
    void renew() throws IOException;

    /** Returns the UIDs of the groups that have a watch on this node. */
    Set<String> groups() throws IOException;

    /**
     * Settles the watches of a group that no longer concerns this node. If the group was deleted, a valid watch ends at once, because
     * its pod keeps running. Every other watch ends with the unmount.
     */
    void removeGroup(String groupUid, boolean deleted) throws IOException;

    /** Returns whether no watch would expire if this agent left the node to the one that is waiting for it. */
    boolean canHandOver() throws IOException;

    /** Returns what the guard says about the device and the watches. */
    NodeStorage report();
}
