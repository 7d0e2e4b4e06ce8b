package io.quorate.e2e.networkstorage;

import io.quorate.e2e.realnode.RealNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;

/** Runs Ceph, with one monitor and one OSD in memory, and NFS-Ganesha. They run in a node's namespaces, and end with that node. */
public final class StorageServer {

    /** The directory that NFS exports. */
    static final String EXPORT = "/run/export";
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    private final RealNode node;
    private final Path dir;

    /**
     * Starts the servers.
     *
     * @param node a running node without Kubernetes
     * @param dir an empty directory for their configuration
     */
    public StorageServer(RealNode node, StoragePackages packages, Path dir) {
        this.node = node;
        this.dir = dir;
        List.of("ceph.conf", "ganesha.conf", "server.sh").forEach(this::writeFile);
        run("prepare " + packages.usr());
        node.start("ceph-mon", "/usr/bin/ceph-mon", "-c", cephConfig().toString(), "-i", "a", "-d");
        node.start("rpcbind", "/usr/sbin/rpcbind", "-f");
        run("create_pool");
        node.start("ceph-osd", "/usr/bin/ceph-osd", "-c", cephConfig().toString(), "-i", "0", "-d");
        awaitRpcProgram("portmapper");
        node.start("ganesha", "/usr/bin/ganesha.nfsd", "-F", "-L", "STDERR", "-p", "/run/ganesha.pid", "-f",
                dir.resolve("ganesha.conf").toString());
        awaitRpcProgram("nfs");
    }

    public RealNode node() { return node; }

    /** Creates an empty volume. */
    public void create(NetworkVolume volume) {
        run("create " + volume.kind().fsType + " " + volume.name());
    }

    /** Reads a volume on the server, past the caches of all clients. */
    public VolumeContent inspect(NetworkVolume volume) {
        return VolumeContent.parse(run("inspect " + volume.kind().fsType + " " + volume.name()));
    }

    String address() { return node.address(); }

    Path cephConfig() { return dir.resolve("ceph.conf"); }

    /** Returns the loop device of the file system that NFS exports. */
    String exportDevice() {
        return node.shell("findmnt -no SOURCE " + EXPORT).strip();
    }

    private String run(String arguments) { return node.shell("sh " + dir.resolve("server.sh") + " " + arguments); }

    private void awaitRpcProgram(String name) {
        Awaitility.await("the storage server runs the RPC program " + name).atMost(START_TIMEOUT).ignoreExceptions()
                .until(() -> node.shell("/usr/sbin/rpcinfo -p 127.0.0.1").contains(name));
    }

    private void writeFile(String name) {
        try (var template = StorageServer.class.getResourceAsStream(name)) {
            Files.writeString(Files.createDirectories(dir).resolve(name),
                    new String(template.readAllBytes(), StandardCharsets.UTF_8).replace("$ADDRESS", address())
                            .replace("$EXPORT", EXPORT));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
