package io.quorate.agent.volumes;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One line of a {@code mountinfo} file; see proc_pid_mountinfo(5).
 *
 * @param device the file system's device number, as {@code major:minor}. All of its mounts have the same
 * @param root the directory of the file system that is mounted
 * @param writable whether this mount allows writes
 * @param options those of the file system, not of this mount
 */
public record Mount(String device, String root, String point, boolean writable, String type, String source,
        List<String> options) {

    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-3][0-7]{2})");
    private static final Pattern POD_DIRECTORY = Pattern.compile("/pods/([^/]+)/volume");
    private static final Set<String> NETWORK_TYPES = Set.of("nfs", "nfs4", "ceph", "cifs", "smb3", "gfs2", "ocfs2",
            "lustre", "gpfs", "beegfs",
            "afs", "pvfs2", "panfs", "wekafs", "virtiofs");
    /** Any other FUSE file system may send its writes anywhere. */
    private static final Set<String> LOCAL_FUSE_TYPES = Set.of("fuse.lxcfs", "fuse.mergerfs", "fuse.fuse-overlayfs",
            "fuse.gvfsd-fuse", "fuse.portal");

    /**
     * Returns the matching mounts of a mount table. Lines are read one at a time, because a whole table may not fit into the guard's heap.
     *
     * @param hint text that the line of every matching mount contains, which spares parsing the others
     */
    public static List<Mount> read(Path mountinfo, String hint, Predicate<Mount> filter) throws IOException {
        try (var reader = new BufferedReader(
                new InputStreamReader(Files.newInputStream(mountinfo), StandardCharsets.UTF_8))) {
            return reader.lines().filter(line -> line.contains(hint)).map(Mount::parse).filter(filter).toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static Mount parse(String line) {
        var fields = List.of(line.split(" ", -1));
        var separator = fields.indexOf("-");
        return new Mount(fields.get(2), unescape(fields.get(3)), unescape(fields.get(4)),
                fields.get(5).startsWith("rw"),
                fields.get(separator + 1), fields.get(separator + 2),
                List.of(fields.get(separator + 3).split(",", -1)));
    }

    private static String unescape(String path) {
        return ESCAPE.matcher(path)
                .replaceAll(code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 8))));
    }

    /** Returns whether the file system can hold writes that have not reached their storage yet. */
    boolean canWriteLate() {
        return !type.equals("tmpfs") && !type.equals("ramfs") && !options.contains("ro");
    }

    boolean isNetwork() { return NETWORK_TYPES.contains(type) || isFuse() && !LOCAL_FUSE_TYPES.contains(type); }

    /** Only one node may mount such a file system at a time. */
    public boolean isOnBlockDevice() {
        return source.startsWith("/dev/") && !isFuse();
    }

    private boolean isFuse() { return type.equals("fuse") || type.startsWith("fuse."); }

    /** Returns the pod for which the kubelet has made this mount. No prefix is required, because a host can mount its directory twice. */
    Optional<String> podUid() {
        var directory = POD_DIRECTORY.matcher(point);
        return directory.find() ? Optional.of(directory.group(1)) : Optional.empty();
    }

    /** Returns whether a volume plugin has made this mount, to bind it into the directories of pods. */
    boolean isStaging() {
        return point.contains("/plugins/") && podUid().isEmpty();
    }

    boolean belongsToHost() { return podUid().isEmpty() && !isStaging(); }
}
