package io.quorate.e2e.realnode;

import io.quorate.e2e.cluster.NodeNetwork;
import io.quorate.e2e.cluster.NodePrograms;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.UUID;

/**
 * The configuration files of a node's kubelet, containerd and CNI. They are written once and survive reboots.
 *
 * @param podCidr the address range of the node's pods
 * @param systemd whether the node uses the systemd cgroup driver instead of cgroupfs
 */
record NodeFiles(Path dir, NodePrograms programs, String podCidr, boolean systemd, NodeProfile profile) {
    static final String SOCKET = "/run/containerd/containerd.sock";

    Path image() { return dir.resolve("image.tar"); }

    /** Writes the files unless they exist, and returns whether it wrote them. */
    boolean write() {
        try {
            if (Files.exists(image())) {
                return false;
            }
            Files.createDirectories(dir.resolve("log"));
            Files.writeString(dir.resolve("machine-id"), UUID.randomUUID().toString().replace("-", ""));
            write("containerd.toml");
            write("kubelet.yaml");
            write("cni.conflist");
            write("runc.sh");
            Files.setPosixFilePermissions(dir.resolve("runc.sh"), PosixFilePermissions.fromString("rwxr-xr-x"));
            NodeNetwork.node(programs, "image", RealNode.IMAGE, image().toString());
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void write(String name) throws IOException {
        Files.writeString(dir.resolve(name), template(name).replace("$DIR", dir.toString()).replace("$SOCKET", SOCKET)
                .replace("$RUNC", programs.runc().toString()).replace("$IMAGE", RealNode.IMAGE)
                .replace("$NODE", programs.node().toString())
                .replace("$PLUGINS", programs.network().toString()).replace("$PODS", podCidr)
                .replace("$LEASE_SECONDS", String.valueOf(profile.leaseSeconds))
                .replace("$STATUS_INTERVAL", profile.statusUpdateSeconds + "s")
                .replace("$REPORT_INTERVAL", profile.statusReportSeconds + "s")
                .replace("$SYSTEMD", String.valueOf(systemd))
                .replace("$CGROUP_DRIVER", systemd ? "systemd" : "cgroupfs"));
    }

    static String template(String name) throws IOException {
        try (var template = NodeFiles.class.getResourceAsStream(name)) {
            return new String(template.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
