package io.quorate.e2e.storage;

import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.process.ChildProcess;
import io.quorate.e2e.realnode.RealNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The watchdog of one real node: a FUSE file that answers the system calls of a Linux watchdog device. When it expires, the node
 * loses power, and boots again five seconds later.
 */
public final class TestWatchdog implements AutoCloseable {

    /** Not in {@code /dev}, which the nodes share with this machine. */
    public static final String DEVICE = "/run/watchdog";

    private static final int EXIT_EXPIRED = 3;
    private static final Duration BOOT = Duration.ofSeconds(5);

    private final ControlPlane plane;
    private final RealNode node;
    private final String device;
    private final List<Instant> resets = new CopyOnWriteArrayList<>();
    private volatile ChildProcess server;
    /** Guarded by the node, whose lock also orders its boots and power cuts. */
    private boolean closed;

    /** Throws {@link io.quorate.e2e.process.Unmet} if this machine lacks a prerequisite, and builds the program. */
    public static void prepare() {
        ServedFile.check();
        var _ = StoragePrograms.driver();
    }

    /**
     * @param node must be running, and must be closed after this watchdog
     * @param device a path in {@code /run}
     */
    public TestWatchdog(ControlPlane plane, RealNode node, String device) {
        this.plane = plane;
        this.node = node;
        this.device = device;
        mount();
        node.onBoot(this::mount);
        node.onPowerOff(() -> server.kill());
    }

    private void mount() {
        var started = ServedFile.mount(plane, node, device, "watchdog");
        server = started;
        started.afterEnd(Duration.ZERO, () -> ifExpired(started, () -> {
            node.reset();
            resets.add(Instant.now());
            started.afterEnd(BOOT, () -> ifExpired(started, node::boot));
        }));
    }

    /** Runs the action if this server has expired, unless the node has booted again since. */
    private void ifExpired(ChildProcess ended, Runnable action) {
        synchronized (node) {
            if (!closed && ended.equals(server) && ended.exitCode() == EXIT_EXPIRED) {
                try {
                    action.run();
                } catch (RuntimeException e) {
                    System.err.println("The watchdog cannot reset node " + node.name() + ": " + e);
                }
            }
        }
    }

    /** Returns the time of each reset, which is when nothing ran on the node any more. */
    public List<Instant> resets() {
        return List.copyOf(resets);
    }

    public boolean isArmed() { return server.alive() && server.tail().endsWith(" armed"); }

    /** Removes the device from the node until its next boot. Nothing may have it open. */
    public void remove() {
        var _ = node.shell("umount " + device + " && rm " + device);
    }

    @Override
    public void close() {
        synchronized (node) {
            closed = true;
        }
    }
}
