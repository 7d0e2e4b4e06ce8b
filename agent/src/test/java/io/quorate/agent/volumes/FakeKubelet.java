package io.quorate.agent.volumes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/** A kubelet's directory and the node's mount table, as regular files. */
public final class FakeKubelet {

    public static final String BLOCK = "252:16 / ext4 /dev/rbd0 rw";
    public static final String NFS = "0:61 / nfs4 nas:/db rw,hard,proto=tcp";

    private final Path directory;
    private final Path table;
    /** The lines by mount point. */
    private final Map<Path, String> mounts = new LinkedHashMap<>();

    public FakeKubelet(Path scratch) throws IOException {
        directory = Files.createDirectories(scratch.resolve("kubelet"));
        table = scratch.resolve("mountinfo");
        list(Path.of("/"), "8:1 / ext4 /dev/sda1 rw", true);
    }

    public VolumeScanner scanner() { return new VolumeScanner(directory, table, table); }

    public Path podDirectory(String podUid) { return directory.resolve("pods").resolve(podUid); }

    public Path volume(String podUid, String name) {
        return podDirectory(podUid).resolve("volumes/kubernetes.io~csi/" + name + "/mount");
    }

    public Path staging() { return directory.resolve("plugins/kubernetes.io/csi/rbd/globalmount"); }

    /** @param fileSystem its device number, the mounted directory, its type, source and options, as in {@link #BLOCK} */
    public void mount(Path point, String fileSystem) throws IOException {
        list(Files.createDirectories(point), fileSystem, true);
    }

    /** Only adds a line to the table. */
    public void list(Path point, String fileSystem, boolean writable) throws IOException {
        mounts.put(point, line(point, fileSystem, writable));
        Files.write(table, mounts.values());
    }

    static String line(Path point, String fileSystem, boolean writable) {
        var parts = fileSystem.split(" ", 3);
        return "36 35 %s %s %s %s,relatime shared:1 - %s".formatted(parts[0], parts[1],
                point.toString().replace(" ", "\\040"), writable ? "rw" : "ro", parts[2]);
    }

    /** The mount leaves the table, while the kernel may still write its last blocks. */
    public void beginUnmount(Path point) throws IOException {
        mounts.remove(point);
        Files.write(table, mounts.values());
    }

    public void unmount(Path point) throws IOException {
        beginUnmount(point);
        Files.delete(point);
        Files.delete(point.getParent());
    }
}
