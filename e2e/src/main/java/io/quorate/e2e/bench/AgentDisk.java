package io.quorate.e2e.bench;

import io.quorate.e2e.realnode.RealNode;

/** A small ext4 file system for the state of a node's agent, which a test can fill or lock. Its image is on the node's own disk. */
final class AgentDisk {
    private AgentDisk() {}

    /** Call this before the node's first boot. */
    static void attachTo(RealNode node) {
        node.onBoot(() -> node.shell("cd /var/lib && { test -e agent.img || mkfs.ext4 -q -b 4096 -m 0 agent.img 64M; }"
                + " && mkdir -p quorate && mount -o loop agent.img quorate"));
    }

    /** Sets the immutable flag, because a file system cannot be remounted read-only while the agent has files open. */
    static void setWritable(RealNode node, boolean writable) {
        node.shell("mountpoint -q /var/lib/quorate && find /var/lib/quorate -type d -exec chattr "
                + (writable ? "-i" : "+i") + " {} +");
    }
}
