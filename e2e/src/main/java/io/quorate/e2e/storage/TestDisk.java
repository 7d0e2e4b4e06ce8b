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
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One ext4 disk behind a CSI driver, {@code realnodes/storage}, and the real external-attacher. Each node mounts it through its own loop
 * device, so the nodes' page caches differ. A node that is cut off from the network still reaches the disk.
 */
public final class TestDisk implements AutoCloseable {

    public static final String DRIVER = "disk.quorate.test";
    public static final String CLAIM = "data";
    private static final String VOLUME = """
            apiVersion: storage.k8s.io/v1
            kind: CSIDriver
            metadata: {name: %1$s}
            spec: {attachRequired: true}
            ---
            apiVersion: v1
            kind: PersistentVolume
            metadata: {name: disk}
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
              volumeName: disk
            """;

    /** What a detach does to a node that still has the disk mounted. */
    public enum Mode {
        /** Its requests fail, as with a cloud disk. */
        EXCLUSIVE,
        /** It can still write, as with Ceph RBD. */
        SHARED
    }

    private final ControlPlane plane;
    private final String image;
    private final ChildProcess controller;
    private final ChildProcess attacher;

    /** Throws {@link Unmet} if this machine lacks a prerequisite, and builds the programs. */
    public static void prepare() {
        if (Command.onPath("mkfs.ext4").isEmpty()) {
            throw new Unmet("the test disk needs mkfs.ext4, which is not on the PATH: install e2fsprogs");
        }
        if (!Files.exists(Path.of("/dev/loop-control"))) {
            throw new Unmet("the test disk needs /dev/loop-control: load the kernel module loop");
        }
        var _ = StoragePrograms.driver();
        var _ = StoragePrograms.attacher();
    }

    /** @param nodes must be running */
    public TestDisk(ControlPlane plane, List<RealNode> nodes, Mode mode) {
        this.plane = plane;
        image = plane.dir().resolve("disk.img").toString();
        var _ = Command.run(List.of("mkfs.ext4", "-q", "-E", "root_owner=65534:65534", image, "1G"), Map.of());
        var driver = StoragePrograms.driver().toString();
        for (var node : nodes) {
            Runnable startPlugin = () -> node.start("csi-node", driver, "node", DRIVER, image, node.name());
            startPlugin.run();
            node.onBoot(startPlugin);
            // The kernel would otherwise write the node's dirty pages when it unmounts the disk.
            node.onPowerOff(() -> Command.run(List.of(driver, "disconnect", image, node.name()), Map.of()));
        }
        var socket = plane.dir().resolve("csi.sock").toString();
        controller = start("csi-controller", driver, "controller", DRIVER, image, mode.name().toLowerCase(Locale.ROOT),
                socket);
        attacher = start("csi-attacher", StoragePrograms.attacher().toString(), "--csi-address=" + socket,
                "--kubeconfig=" + plane.adminKubeconfig());
    }

    private ChildProcess start(String name, String... command) {
        return ChildProcess.start(name, List.of(command), Map.of(), plane.log(name));
    }

    /** Creates the disk's ReadWriteOnce volume, and the {@link #CLAIM} for it. */
    public void createClaim(String namespace) {
        plane.client().resourceList(VOLUME.formatted(DRIVER, namespace, CLAIM)).serverSideApply();
    }

    /** @param enabled false to leave deleted attachments in place, as a storage system does that never forces a detach */
    public void setDetaching(boolean enabled) {
        attacher.signal(enabled ? "CONT" : "STOP");
    }

    /** Returns the path on a node at which its kubelet has mounted the disk for a pod. */
    public static String mountPoint(String podUid) {
        return "/var/lib/kubelet/pods/" + podUid + "/volumes/kubernetes.io~csi/disk/mount";
    }

    /** Waits until this many nodes have the disk mounted. */
    public void awaitMounts(int count) {
        ClusterWait.until(count + " nodes have the disk mounted",
                () -> Command.run(List.of("losetup", "--associated", image), Map.of()).lines().count() == count);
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
        attacher.kill();
        controller.kill();
    }
}
