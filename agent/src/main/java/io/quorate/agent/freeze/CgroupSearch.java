package io.quorate.agent.freeze;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the cgroups of pods at the exact paths that the kubelet gives them below its cgroup {@code kubepods}.
 *
 * <p>The search for {@code kubepods} is breadth-first and never enters it. It therefore normally lists one or two levels, and reaches
 * the kubelet's cgroup before any that a user or a container has created in a delegated subtree.
 */
final class CgroupSearch {

    /** The deepest level of {@code kubepods}. It is nested if the kubelet has a {@code --cgroup-root}, or runs in a container. */
    private static final int MAX_DEPTH = 4;
    private static final String KUBEPODS = "kubepods";
    private static final String SLICE = ".slice";
    /** Pods of the class Guaranteed are directly in {@code kubepods}. */
    private static final List<String> NESTED_QOS_CLASSES = List.of("burstable", "besteffort");

    private CgroupSearch() {}

    static Map<String, Cgroup> find(Path root, Set<String> podUids) {
        var found = new HashMap<String, Cgroup>();
        // If both cgroup versions are mounted, use the freezer controller of version 1.
        var freezer = root.resolve("freezer");
        var level = List.of(Files.isDirectory(freezer) ? freezer : root);
        for (var depth = 1; depth <= MAX_DEPTH && found.size() < podUids.size(); depth++) {
            var next = new ArrayList<Path>();
            for (var parent : level) {
                for (var child : readableChildren(parent)) {
                    if (isKubepods(child.getFileName().toString())) {
                        findIn(child, podUids, found);
                    } else {
                        next.add(child);
                    }
                }
            }
            level = next;
        }
        return found;
    }

    /** The systemd driver prefixes a slice with the names of its parents, as in {@code kubelet-kubepods.slice}. */
    private static boolean isKubepods(String name) {
        return name.equals(KUBEPODS) || name.equals(KUBEPODS + SLICE) || name.endsWith("-" + KUBEPODS + SLICE);
    }

    private static void findIn(Path kubepods, Set<String> podUids, Map<String, Cgroup> found) {
        for (var podUid : podUids) {
            var candidates = new ArrayList<Path>();
            candidates.add(child(kubepods, "pod" + podUid));
            for (var qosClass : NESTED_QOS_CLASSES) {
                candidates.add(child(child(kubepods, qosClass), "pod" + podUid));
            }
            for (var candidate : candidates) {
                Cgroup.at(candidate).ifPresent(cgroup -> found.putIfAbsent(podUid, cgroup));
            }
        }
    }

    /** The cgroupfs driver uses a name as it is. The systemd driver turns {@code pod8a-7d} into {@code kubepods-pod8a_7d.slice}. */
    private static Path child(Path parent, String name) {
        var parentName = parent.getFileName().toString();
        return parent.resolve(parentName.endsWith(SLICE)
                ? parentName.substring(0, parentName.length() - SLICE.length()) + "-" + name.replace('-', '_') + SLICE
                : name);
    }

    /** The agent has no capability to override file permissions, and a user can make a delegated cgroup unreadable. */
    private static List<Path> readableChildren(Path cgroup) {
        try {
            return children(cgroup);
        } catch (IOException _) {
            return List.of();
        }
    }

    /** Returns the cgroups directly below one, or none if it has just been deleted. */
    static List<Path> children(Path cgroup) throws IOException {
        var children = new ArrayList<Path>();
        try (var entries = Files.newDirectoryStream(cgroup, Files::isDirectory)) {
            entries.forEach(children::add);
        } catch (NoSuchFileException _) {
            return List.of();
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        return children;
    }
}
