package io.quorate.agent.freeze;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;

/** A pod with a cgroup, laid out as the kubelet would create it. */
public interface TestPod extends AutoCloseable {

    String uid();

    /** Returns the directory that the agent is given as the mount point of the cgroup file system. */
    Path cgroupRoot();

    default Cgroup cgroup() throws IOException {
        return Cgroup.find(cgroupRoot(), Set.of(uid())).get(uid());
    }

    void kill() throws IOException;

    boolean isAlive() throws IOException;

    void assertWriting() throws IOException;

    void assertNotWriting() throws IOException, InterruptedException;

    void assertFrozen() throws IOException, InterruptedException;

    @Override
    void close() throws IOException;
}
