package io.quorate.agent.volumes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds a pod's volumes in the kubelet's directory. It touches no mounted file system, since that could block while the storage is
 * unreachable.
 *
 * @param ownTable the mount table of this process, to which the mounts below the kubelet's directory propagate
 * @param hostTable the mount table of the node's first process
 */
public record VolumeScanner(Path kubeletDirectory, Path ownTable, Path hostTable) {

    /** The directories of the volume plugins whose data never leaves the node. */
    private static final Set<String> LOCAL_PLUGINS = Set.of("kubernetes.io~configmap", "kubernetes.io~downward-api",
            "kubernetes.io~empty-dir",
            "kubernetes.io~git-repo", "kubernetes.io~local-volume", "kubernetes.io~projected", "kubernetes.io~secret");
    private static final String AGENT_VOLUME = "quorate-votes";

    /**
     * @param knownPoints the mount points that earlier scans have found
     * @param companions the pods that stop together with this one, itself included, and may therefore share a block volume with it
     */
    public PodVolumes scan(String podUid, Set<String> knownPoints, Set<String> companions) throws IOException {
        var pod = kubeletDirectory.resolve("pods").resolve(podUid);
        var volumes = volumeDirectories(pod.resolve("volumes"));
        var rawBlock = !volumeDirectories(pod.resolve("volumeDevices")).isEmpty();
        var found = Mount.read(ownTable, kubeletDirectory.toString(), mount -> knownPoints.contains(mount.point())
                || mount.point().contains(podUid) && volumes.stream().anyMatch(Path.of(mount.point())::startsWith));
        var mounts = new LinkedHashSet<Mount>();
        var obstacles = new TreeSet<String>();
        for (var mount : found.stream().filter(Mount::canWriteLate).toList()) {
            var others = mount.isOnBlockDevice() ? mountsOf(mount.device()) : List.<Mount>of();
            var hostMount = others.stream().filter(Mount::belongsToHost).findFirst();
            // Some drivers bind a directory of the node, for example to provide a socket.
            if (hostMount.isPresent() && !mount.writable()) {
                continue;
            }
            var users = others.stream().flatMap(other -> other.podUid().stream()).collect(Collectors.toSet());
            hostMount.ifPresent(other -> obstacles
                    .add("the node itself mounts the volume " + mount.source() + " at " + other.point()));
            users.stream().filter(user -> !companions.contains(user))
                    .forEach(user -> obstacles.add("the pod with the UID " + user
                            + " is not in the group, but mounts the volume " + mount.source()));
            // A staging mount that only other pods use is theirs to flush.
            if (!mount.isStaging() || users.isEmpty() || users.contains(podUid)) {
                mounts.add(mount);
                others.stream()
                        .filter(other -> other.isStaging() && Path.of(other.point()).startsWith(kubeletDirectory))
                        .forEach(mounts::add);
            }
        }
        var unmounting = knownPoints.stream()
                .filter(point -> found.stream().noneMatch(mount -> mount.point().equals(point)))
                .anyMatch(point -> !Files.notExists(Path.of(point), LinkOption.NOFOLLOW_LINKS));
        return new PodVolumes(List.copyOf(mounts), obstacles.isEmpty() ? "" : obstacles.first(), unmounting, rawBlock,
                rawBlock || !volumes.isEmpty());
    }

    private List<Mount> mountsOf(String device) throws IOException {
        var hint = " " + device + " ";
        Predicate<Mount> sameDevice = mount -> mount.device().equals(device);
        return Stream.concat(Mount.read(hostTable, hint, sameDevice).stream(),
                Mount.read(ownTable, hint, sameDevice).stream()).toList();
    }

    /** The kubelet keeps a directory for each plugin, and in it one for each volume. */
    private static List<Path> volumeDirectories(Path plugins) throws IOException {
        var volumes = new ArrayList<Path>();
        for (var plugin : children(plugins)) {
            if (!LOCAL_PLUGINS.contains(plugin.getFileName().toString())) {
                children(plugin).stream().filter(volume -> !volume.endsWith(AGENT_VOLUME)).forEach(volumes::add);
            }
        }
        return volumes;
    }

    private static List<Path> children(Path directory) throws IOException {
        try (var entries = Files.list(directory)) {
            return entries.toList();
        } catch (NoSuchFileException _) {
            return List.of();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }
}
