package io.quorate.e2e.networkstorage;

import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.process.Command;
import io.quorate.e2e.realnode.RealNode;
import io.quorate.e2e.realnode.VirtualNode;
import io.quorate.e2e.storage.StoragePrograms;
import java.util.List;
import java.util.Map;

/**
 * Lets kubelets mount the volumes of a {@link StorageServer}. A virtual machine uses its kernel's RBD and NFS clients. Real nodes
 * cannot rely on this machine's kernel having them: they reach Ceph through rbd-fuse, and mount the file system that NFS exports.
 */
public final class StorageClients {

    static final String DRIVER = "rbd.quorate.test";
    private static final String CSI_DRIVER = """
            apiVersion: storage.k8s.io/v1
            kind: CSIDriver
            metadata: {name: %s}
            spec: {attachRequired: false}
            """;
    private static final String IMAGES = "/run/rbd";
    /** {@code mount -t nfs SERVER:PATH TARGET} runs {@code mount.nfs}. The one written here shadows Debian's. */
    private static final String PREPARE_REAL_NODE = """
            set -e
            mkdir -p /run/helpers/sbin %1$s %2$s
            cat >/run/helpers/sbin/mount.nfs <<'END'
            #!/bin/sh -e
            exec 9>/run/mount.lock
            flock 9
            mount %3$s %2$s
            trap 'umount %2$s' EXIT
            mount --bind "${1#*:}" "$2"
            END
            chmod 755 /run/helpers/sbin/mount.nfs
            mount -t overlay -o lowerdir=/run/helpers:%4$s:/usr overlay /usr
            """;
    /** Prints the RBD images and the NFS file systems that the kernel holds, even if they have no mount point any more. */
    private static final String LIST_KERNEL_VOLUMES = "ls /sys/bus/rbd/devices; tail -n +2 /proc/fs/nfsfs/volumes";

    private final StoragePackages packages;
    private final StorageServer server;

    public StorageClients(ControlPlane plane, StoragePackages packages, StorageServer server) {
        this.packages = packages;
        this.server = server;
        plane.client().resourceList(CSI_DRIVER.formatted(DRIVER)).serverSideApply();
    }

    /** @param machine must not have booted yet */
    public void install(VirtualNode machine) {
        machine.addService("mounter", StoragePrograms.driver().toString(), "rbd-kernel", DRIVER, machine.name(),
                server.address() + ":6789");
    }

    /** @param node must be running */
    public void install(RealNode node) {
        Runnable start = () -> {
            node.shell(
                    PREPARE_REAL_NODE.formatted(IMAGES, StorageServer.EXPORT, server.exportDevice(), packages.usr()));
            node.start("rbd-fuse", "/usr/bin/rbd-fuse", "-f", "-c", server.cephConfig().toString(), IMAGES);
            node.start("mounter", StoragePrograms.driver().toString(), "rbd-fuse", DRIVER, node.name(), IMAGES);
        };
        start.run();
        node.onBoot(start);
    }

    /** Returns whether the machine's kernel could still write to any volume. */
    public static boolean holdsVolumes(VirtualNode machine) {
        return !machine.shell(LIST_KERNEL_VOLUMES).isBlank();
    }

    /** Returns whether a real node still has a loop device, and so a page cache, for the volume. */
    public static boolean isCachedByRealNode(NetworkVolume volume) {
        return Command.run(List.of("losetup", "--noheadings", "--output", "BACK-FILE"), Map.of()).lines()
                .anyMatch(file -> file.strip().endsWith("/" + volume.name()));
    }
}
