package io.quorate.agent.freeze;

import io.quorate.agent.host.Host;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices from the cgroups that containers have exited. A kubelet whose container runtime hangs reports them as running and ready for
 * minutes. The result only corrects a group's status, and is never evidence of a stop. Not thread-safe.
 */
public final class ContainerExits {

    private static final Logger LOG = LoggerFactory.getLogger(ContainerExits.class);

    /** An exit is reported one interval after it was noticed, so that a healthy kubelet reports it first. */
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    /** A container that keeps crashing gets a new ID each time. */
    private static final int MAX_EXITS_PER_POD = 8;
    /** With the systemd cgroup driver, the name of a container's cgroup also has a prefix and a suffix. */
    private static final Pattern CONTAINER_ID = Pattern.compile("[0-9a-f]{64}");

    /**
     * @param running the IDs of the containers that had processes at the last check
     * @param noticed those that had lost their processes at the last check
     * @param exited those that had lost them earlier, the latest last
     */
    private record Pod(Cgroup cgroup, Set<String> running, Set<String> noticed, List<String> exited) {

        Pod checked() throws IOException {
            var nowRunning = runningContainers(cgroup.directory());
            var nowNoticed = new HashSet<>(running);
            nowNoticed.removeAll(nowRunning);
            var all = new ArrayList<>(exited);
            all.addAll(noticed);
            all.removeAll(nowRunning);
            return new Pod(cgroup, nowRunning, nowNoticed,
                    List.copyOf(all.subList(Math.max(0, all.size() - MAX_EXITS_PER_POD), all.size())));
        }
    }

    private final Host host;
    private final Map<String, Pod> pods = new HashMap<>();
    private Duration nextCheck = Duration.ZERO;

    public ContainerExits(Host host) { this.host = host; }

    /** Checks these pods if the interval has passed, and forgets all others. */
    public void refresh(Set<String> podUids) {
        var now = host.uptime().get();
        if (now.compareTo(nextCheck) < 0) {
            return;
        }
        nextCheck = now.plus(INTERVAL);
        pods.keySet().retainAll(podUids);
        var missing = new HashSet<>(podUids);
        missing.removeAll(pods.keySet());
        try {
            if (!missing.isEmpty()) {
                Cgroup.find(host.cgroupRoot(), missing)
                        .forEach((uid, cgroup) -> pods.put(uid, new Pod(cgroup, Set.of(), Set.of(), List.of())));
            }
        } catch (IOException e) {
            LOG.debug("Cannot search for the cgroups of pods {}; retrying: {}", missing, e.toString());
        }
        pods.replaceAll(ContainerExits::check);
    }

    private static Pod check(String uid, Pod pod) {
        try {
            return pod.checked();
        } catch (IOException e) {
            // A container's cgroup may have been deleted meanwhile.
            LOG.debug("Cannot read the cgroups of pod {}; retrying: {}", uid, e.toString());
            return pod;
        }
    }

    /** Returns the IDs of the pod's containers that had processes and have none left. */
    public List<String> of(String podUid) {
        return pods.containsKey(podUid) ? pods.get(podUid).exited() : List.of();
    }

    private static Set<String> runningContainers(Path pod) throws IOException {
        var ids = new HashSet<String>();
        for (var directory : CgroupSearch.children(pod)) {
            var name = directory.getFileName().toString();
            var id = CONTAINER_ID.matcher(name);
            var cgroup = Cgroup.at(directory);
            // CRI-O's monitor has a cgroup with the container's ID too.
            if (id.find() && !name.contains("conmon") && cgroup.isPresent() && cgroup.get().isPopulated()) {
                ids.add(id.group());
            }
        }
        return ids;
    }
}
