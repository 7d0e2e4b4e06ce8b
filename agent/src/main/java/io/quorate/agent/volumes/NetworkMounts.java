package io.quorate.agent.volumes;

import io.quorate.agent.freeze.Cgroup;
import io.quorate.agent.host.Host;
import io.quorate.core.state.NodeStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the network and cluster file systems that the node itself mounts, and the pods that reach one through a host path. Such a path
 * looks private to the API server. Not thread-safe.
 */
public final class NetworkMounts {

    private static final Logger LOG = LoggerFactory.getLogger(NetworkMounts.class);

    private static final Duration NODE_INTERVAL = Duration.ofSeconds(10);
    private static final Duration POD_INTERVAL = Duration.ofSeconds(1);
    /** Keeps the report small on a node that mounts thousands of home directories. The check of the containers covers the rest. */
    private static final int MAX_REPORTED_MOUNTS = 100;
    /** A process has these from its pod's directory only after the container runtime has replaced the node's mounts. */
    private static final Set<String> CONTAINER_MARKERS = Set.of("/etc/hosts", "/run/quorate");

    private final Host host;
    private final Path proc;
    /** Includes the kubelet's mounts. */
    private List<Mount> ofNode = List.of();
    private final Map<String, String> byPod = new HashMap<>();
    private Duration nextNodeCheck = Duration.ZERO;
    private Duration nextPodCheck = Duration.ZERO;

    /** @param proc the mount point of the proc file system of the node's PID namespace */
    public NetworkMounts(Host host, Path proc) {
        this.host = host;
        this.proc = proc;
    }

    /** Repeats the checks that are due. Nothing is read while no pod is assigned to this node. */
    public void refresh(Set<String> assignedPods) {
        byPod.keySet().retainAll(assignedPods);
        if (assignedPods.isEmpty()) {
            ofNode = List.of();
            nextNodeCheck = Duration.ZERO;
            return;
        }
        var now = host.uptime().get();
        try {
            if (now.compareTo(nextNodeCheck) >= 0) {
                ofNode = Mount.read(proc.resolve("1/mountinfo"), "",
                        mount -> mount.isNetwork() && mount.canWriteLate());
                nextNodeCheck = now.plus(NODE_INTERVAL);
            }
            if (now.compareTo(nextPodCheck) >= 0 && ofNode.stream().anyMatch(Mount::belongsToHost)) {
                nextPodCheck = now.plus(POD_INTERVAL);
                for (var pod : Cgroup.find(host.cgroupRoot(), assignedPods).entrySet()) {
                    inspect(pod.getKey(), pod.getValue());
                }
            }
        } catch (IOException e) {
            // A container may have exited meanwhile.
            LOG.debug("Cannot read the mounts of the node or its pods; retrying: {}", e.toString());
        }
    }

    private void inspect(String podUid, Cgroup cgroup) throws IOException {
        for (var process : cgroup.oneProcessPerContainer()) {
            var mounts = Mount.read(proc.resolve(process + "/mountinfo"), "",
                    mount -> mount.isNetwork() || CONTAINER_MARKERS.contains(mount.point()));
            if (mounts.stream()
                    .anyMatch(mount -> CONTAINER_MARKERS.contains(mount.point()) && mount.root().contains(podUid))) {
                mounts.stream().filter(mount -> mount.writable() && isHostPath(mount, podUid)).findFirst().ifPresent(
                        mount -> byPod.putIfAbsent(podUid,
                                "the container's mount " + mount.point() + " is a host path on " + mount.type()));
            }
        }
    }

    /** NFS gives a pod's own volume the same device as the node's mount of that export. */
    private boolean isHostPath(Mount mount, String podUid) {
        var sameDevice = ofNode.stream().filter(other -> other.device().equals(mount.device())).toList();
        return sameDevice.stream().anyMatch(Mount::belongsToHost)
                && sameDevice.stream().noneMatch(
                        other -> other.podUid().equals(Optional.of(podUid)) && other.root().equals(mount.root()));
    }

    /** Adds the results of the last checks to a report. */
    public NodeStorage addTo(NodeStorage report) {
        var pods = new HashMap<>(report.pods());
        byPod.forEach((uid, path) -> pods.put(uid, report.pod(uid).withNetworkPath(path)));
        return new NodeStorage(report.watchdog(),
                ofNode.stream().filter(mount -> mount.belongsToHost() && mount.writable())
                        .limit(MAX_REPORTED_MOUNTS)
                        .collect(Collectors.toMap(Mount::point, Mount::type, (_, upper) -> upper)),
                pods);
    }
}
