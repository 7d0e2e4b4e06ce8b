package io.quorate.e2e.storage;

import io.quorate.e2e.cluster.ClusterWait;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.process.ChildProcess;
import io.quorate.e2e.process.Command;
import io.quorate.e2e.process.CommandFailed;
import io.quorate.e2e.process.Unmet;
import io.quorate.e2e.realnode.RealNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * One ext4 disk behind a CSI driver, {@code realnodes/storage}, and the real external-attacher. Each node mounts it through its own loop
 * device, so the nodes' page caches differ. A node that is cut off from the network still reaches the disk, unless it is made to {@link #hang}.
 */
public final class TestDisk implements AutoCloseable {

    /** The driver that the tests list in {@code fencing.exclusiveDrivers}. */
    public static final String EXCLUSIVE_DRIVER = "disk.quorate.test";
    public static final String CLAIM = "data";
    private static final String SHARED_DRIVER = "shared.quorate.test";
    private static final String VOLUME = """
            apiVersion: storage.k8s.io/v1
            kind: CSIDriver
            metadata: {name: %1$s}
            spec: {attachRequired: %4$s}
            ---
            apiVersion: v1
            kind: PersistentVolume
            metadata: {name: %5$s}
            spec:
              capacity: {storage: 1Gi}
              accessModes: [ReadWriteOnce]
              csi: {driver: %1$s, volumeHandle: disk}
            ---
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {namespace: %2$s, name: %3$s}
            spec:
              accessModes: [ReadWriteOnce]
              resources: {requests: {storage: 1Gi}}
              storageClassName: ""
              volumeName: %5$s
            """;

    /** What a detach does to a node that still has the disk mounted, and what the operator assumes about that. */
    public enum Mode {
        /** Its requests fail, as with a cloud disk. */
        EXCLUSIVE(EXCLUSIVE_DRIVER),
        /** It can still write, although the driver is listed as exclusive. */
        WRONGLY_LISTED(EXCLUSIVE_DRIVER),
        /** It can still write, as with Ceph RBD. */
        SHARED(SHARED_DRIVER),
        /** The driver has no VolumeAttachments, and every node can write at any time, as with iSCSI or NFS. */
        SHARED_WITHOUT_ATTACHMENTS(SHARED_DRIVER);

        private final String driver;

        Mode(String driver) { this.driver = driver; }

        private boolean attaches() { return this != SHARED_WITHOUT_ATTACHMENTS; }

        /** Whether each node reaches the image through a process of its own, which can hang. */
        private boolean hasSessions() {
            return driver.equals(SHARED_DRIVER);
        }
    }

    private final ControlPlane plane;
    private final Mode mode;
    private final String image;
    private final Map<RealNode, ChildProcess> sessions = new ConcurrentHashMap<>();
    private Optional<ChildProcess> controller = Optional.empty();
    private Optional<ChildProcess> attacher = Optional.empty();
    private String volume = "";

    /** Throws {@link Unmet} if this machine lacks a prerequisite, and builds the programs. */
    public static void prepare(Mode mode) {
        if (Command.onPath("mkfs.ext4").isEmpty()) {
            throw new Unmet("the test disk needs mkfs.ext4, which is not on the PATH: install e2fsprogs");
        }
        if (!Files.exists(Path.of("/dev/loop-control"))) {
            throw new Unmet("the test disk needs /dev/loop-control: load the kernel module loop");
        }
        if (mode.hasSessions()) {
            ServedFile.check();
        }
        var _ = StoragePrograms.driver();
        if (mode.attaches()) {
            var _ = StoragePrograms.attacher();
        }
    }

    /** @param nodes must be running */
    public TestDisk(ControlPlane plane, List<RealNode> nodes, Mode mode) {
        this.plane = plane;
        this.mode = mode;
        image = plane.dir().resolve("disk.img").toString();
        format();
        for (var node : nodes) {
            connect(node);
            node.onBoot(() -> connect(node));
            // The kernel would otherwise write the node's dirty pages when it unmounts the disk.
            node.onPowerOff(() -> disconnect(node));
        }
        if (mode.attaches()) {
            var socket = plane.dir().resolve("csi.sock").toString();
            controller = Optional.of(start("csi-controller", program(), "controller", mode.driver, image,
                    mode == Mode.EXCLUSIVE ? "exclusive" : "shared", socket));
            attacher = Optional.of(start("csi-attacher", StoragePrograms.attacher().toString(),
                    "--csi-address=" + socket, "--kubeconfig=" + plane.adminKubeconfig()));
        }
    }

    private static String program() { return StoragePrograms.driver().toString(); }

    private void format() {
        var _ = Command.run(List.of("mkfs.ext4", "-qF", "-E", "root_owner=65534:65534", image, "1G"), Map.of());
    }

    private void connect(RealNode node) {
        if (mode.hasSessions()) {
            // On the node, the session's file hides the image.
            sessions.put(node, ServedFile.mount(plane, node, image, "session", image));
        }
        node.start("csi-node", program(), "node", mode.driver, image, node.name(),
                mode.attaches() ? "attachments" : "no-attachments");
    }

    private void disconnect(RealNode node) {
        if (mode.hasSessions()) {
            sessions.get(node).kill();
        } else {
            var _ = Command.run(List.of(program(), "disconnect", image, node.name()), Map.of());
        }
    }

    private ChildProcess start(String name, String... command) {
        return ChildProcess.start(name, List.of(command), Map.of(), plane.log(name));
    }

    /** Formats the disk once no node has it mounted, and creates a ReadWriteOnce volume and the {@link #CLAIM} for it. */
    public void createClaim(String namespace) {
        awaitMounts(0);
        format();
        volume = "disk-" + namespace;
        plane.client().resourceList(VOLUME.formatted(mode.driver, namespace, CLAIM, mode.attaches(), volume))
                .serverSideApply();
    }

    /** @param enabled false to leave deleted attachments in place, as a storage system does that never forces a detach */
    public void setDetaching(boolean enabled) {
        attacher.orElseThrow().signal(enabled ? "CONT" : "STOP");
    }

    /** Makes the node's requests wait until {@link #resume}. They are lost if the node loses power first. Needs a shared mode. */
    public void hang(RealNode node) {
        sessions.get(node).signal("STOP");
    }

    public void resume(RealNode node) { sessions.get(node).signal("CONT"); }

    /** Returns the path on a node at which its kubelet has mounted the latest claim for a pod. */
    public String mountPoint(String podUid) {
        return "/var/lib/kubelet/pods/" + podUid + "/volumes/kubernetes.io~csi/" + volume + "/mount";
    }

    /** Waits until this many nodes have the disk mounted. */
    public void awaitMounts(int count) {
        // By name, because a session's file is another inode than the image.
        ClusterWait.until(count + " nodes have the disk mounted",
                () -> Command.run(List.of("losetup", "--noheadings", "--output=BACK-FILE"), Map.of()).lines()
                        .filter(file -> file.strip().equals(image)).count() == count);
    }

    /** Waits until all nodes have unmounted the disk, and returns what fsck finds; empty if the file system is clean. */
    public Optional<String> corruption() {
        awaitMounts(0);
        try {
            var _ = Command.run(List.of("sh", "-c", "e2fsck -fn \"$0\" >&2", image), Map.of());
            return Optional.empty();
        } catch (CommandFailed e) {
            return Optional.of(e.getMessage());
        }
    }

    /** Returns the names in the root directory of the unmounted disk. */
    public List<String> files() {
        return Pattern.compile("(?m)^/[1-9]\\d*(?:/\\d+){3}/([^/]+)/")
                .matcher(Command.run(List.of("debugfs", "-R", "ls -p", image), Map.of())).results()
                .map(entry -> entry.group(1)).toList();
    }

    @Override
    public void close() {
        attacher.ifPresent(ChildProcess::kill);
        controller.ifPresent(ChildProcess::kill);
    }
}
