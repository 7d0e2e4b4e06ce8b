package io.quorate.simulation;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The shared volumes that are really mounted on one machine. Their storage never rejects a node. */
final class NodeVolumes {

    /** @param flushed whether every write has completed, and no more can be issued */
    record Mount(Machine.Container user, boolean flushed) {}

    /** Without the storage, a mount, a flush and an unmount all hang. */
    boolean reachesStorage = true;
    /** By pod UID. */
    private final Map<String, Mount> mounts = new TreeMap<>();

    List<Mount> all() { return List.copyOf(mounts.values()); }

    boolean isMounted(String podUid) { return mounts.containsKey(podUid); }

    void mount(Machine.Container user) { mounts.put(user.uid, new Mount(user, false)); }

    void flush(String podUid) { mounts.computeIfPresent(podUid, (_, mount) -> new Mount(mount.user(), true)); }

    void unmount(String podUid) { mounts.remove(podUid); }

    void losePower() { mounts.clear(); }
}
