package io.quorate.agent.watchdog;

import io.quorate.agent.host.Host;
import io.quorate.agent.volumes.Mount;
import io.quorate.agent.volumes.PodVolumes;
import io.quorate.agent.volumes.VolumeScanner;
import io.quorate.wire.WatchStatus.Phase;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Follows the volumes of the watched pods from the mount to the unmount, and begins their flush when a watch expires. Not thread-safe. */
final class VolumeTracker {

    /** How often the mounts of a running pod are read. Another pod may begin to use them. */
    private static final Duration SCAN_INTERVAL = Duration.ofSeconds(5);
    /** Storage such as Ceph RBD admits the next node only after this one has unmapped the volume, which a dead kubelet never does. */
    private static final Duration MAX_LINGER = Duration.ofMinutes(1);

    private final WatchLedger ledger;
    private final VolumeScanner scanner;
    private final PodProcesses processes;
    private final Host host;
    private final Consumer<Set<String>> flush;
    private final Consumer<String> errors;
    /** By pod UID. */
    private final Map<String, Duration> nextScan = new HashMap<>();
    private final Map<String, Duration> revokedSince = new HashMap<>();
    /** The pods whose flush this guard has begun. It is not repeated after a failure. */
    private final Set<String> flushing = new HashSet<>();

    /** @param flush begins to flush the volumes of one group's killed pods, given by UID, and returns at once */
    VolumeTracker(WatchLedger ledger, VolumeScanner scanner, PodProcesses processes, Host host,
            Consumer<Set<String>> flush,
            Consumer<String> errors) {
        this.ledger = ledger;
        this.scanner = scanner;
        this.processes = processes;
        this.host = host;
        this.flush = flush;
        this.errors = errors;
    }

    void check() {
        var pods = ledger.pods();
        var uids = uids(pods);
        Stream.of(nextScan.keySet(), revokedSince.keySet(), flushing).forEach(known -> known.retainAll(uids));
        pods.stream().map(WatchedPod::groupUid).distinct().forEach(this::checkGroup);
    }

    private void checkGroup(String groupUid) {
        try {
            var group = podsOf(groupUid);
            for (var pod : group) {
                track(pod, uids(group));
            }
            var overdue = podsOf(groupUid).stream().filter(this::needsFlush).toList();
            if (!overdue.isEmpty()) {
                close(overdue);
            }
        } catch (IOException e) {
            errors.accept("Cannot check the volumes of group " + groupUid + "; retrying: " + e);
        }
    }

    private List<WatchedPod> podsOf(String groupUid) {
        return ledger.pods().stream().filter(pod -> pod.groupUid().equals(groupUid)).toList();
    }

    private static Set<String> uids(List<WatchedPod> pods) {
        return pods.stream().map(WatchedPod::uid).collect(Collectors.toSet());
    }

    private void track(WatchedPod pod, Set<String> group) throws IOException {
        var status = pod.status();
        if (status.isClosed()) {
            // Repeated, because the agent may have overwritten it with a renewal.
            processes.revokePermit(pod.uid());
        }
        // The kubelet starts a pod only after it has mounted all volumes, so this must be known before the scan.
        var starts = status.phase() == Phase.WAITING && processes.hasStarted(pod.uid());
        var now = host.uptime().get();
        var due = starts || pod.isStopped() || now.compareTo(nextScan.getOrDefault(pod.uid(), Duration.ZERO)) >= 0;
        if (status.phase() == Phase.UNMOUNTED || !due) {
            return;
        }
        var volumes = scanner.scan(pod.uid(), status.mountPoints(), group);
        nextScan.put(pod.uid(), now.plus(SCAN_INTERVAL));
        var phase = pod.isStopped() && volumes.areUnmounted()
                ? Phase.UNMOUNTED
                : lingers(pod, volumes, now) ? Phase.LINGERING : starts ? Phase.STARTED : status.phase();
        ledger.update(pod.uid(),
                latest -> latest.withMounts(volumes.mounts().stream().map(Mount::point).toList(), volumes.obstacle())
                        .advancedTo(phase));
    }

    private boolean lingers(WatchedPod pod, PodVolumes volumes, Duration now) {
        return pod.status().phase() == Phase.FLUSHED
                && pod.watch().filter(watch -> watch.permit().revoked()).isPresent()
                && now.minus(revokedSince.computeIfAbsent(pod.uid(), _ -> now)).compareTo(MAX_LINGER) >= 0
                && volumes.mounts().stream().anyMatch(Mount::isOnBlockDevice);
    }

    /** A flush that an earlier guard has begun continues, even if the votes have returned. */
    private boolean needsFlush(WatchedPod pod) {
        var phase = pod.status().phase();
        return !flushing.contains(pod.uid())
                && (phase == Phase.CLOSING || phase != Phase.LINGERING && pod.isOverdue(host));
    }

    /** Pods that cannot be flushed are not killed. They stay frozen, and resume if the votes return before the reset. */
    private void close(List<WatchedPod> pods) throws IOException {
        for (var pod : pods) {
            var problem = pod.status().phase() == Phase.WAITING
                    ? Optional.of("it has not started, so the kubelet may still mount one")
                    : scanner.scan(pod.uid(), pod.status().mountPoints(), uids(pods)).whyNotFlushable();
            if (problem.isPresent()) {
                errors.accept("Cannot flush the volumes of pod " + pod.uid() + " because " + problem.get());
                return;
            }
        }
        for (var pod : pods) {
            ledger.update(pod.uid(), status -> status.advancedTo(Phase.CLOSING));
            processes.revokePermit(pod.uid());
        }
        flushing.addAll(uids(pods));
        flush.accept(uids(pods));
    }
}
