package io.quorate.agent.watchdog;

import io.quorate.agent.volumes.FileSystemFlush;
import io.quorate.agent.volumes.Mount;
import io.quorate.agent.volumes.VolumeScanner;
import io.quorate.wire.WatchStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Set;

/** Flushes the volumes of a group's killed pods. The pods may share a volume, so none is closed before all of them have exited. */
final class GroupFlush {

    /** See {@link FileSystemFlush#flush}. */
    interface FileSystems {
        boolean flush(Mount mount) throws IOException;
    }

    private final Set<String> podUids;
    private final WatchLedger ledger;
    private final VolumeScanner scanner;
    private final PodProcesses processes;
    private final FileSystems fileSystems;
    private final Set<String> flushedDevices = new HashSet<>();

    GroupFlush(Set<String> podUids, WatchLedger ledger, VolumeScanner scanner, PodProcesses processes,
            FileSystems fileSystems) {
        this.podUids = podUids;
        this.ledger = ledger;
        this.scanner = scanner;
        this.processes = processes;
        this.fileSystems = fileSystems;
    }

    /**
     * Does what is possible now. Blocks while the storage is unreachable.
     *
     * @return whether every write has completed, or the pods are no longer watched
     * @throws IOException if the flush has failed. It must not be continued
     */
    boolean advance() throws IOException {
        var pods = ledger.pods().stream().filter(pod -> podUids.contains(pod.uid())).toList();
        var mounts = new ArrayList<Mount>();
        try {
            for (var pod : pods) {
                if (processes.exist(pod.uid())) {
                    return false;
                }
            }
            for (var pod : pods) {
                var volumes = scanner.scan(pod.uid(), pod.status().mountPoints(), podUids);
                if (volumes.unmounting() || volumes.whyNotFlushable().isPresent()) {
                    return false;
                }
                mounts.addAll(volumes.mounts());
            }
        } catch (IOException _) {
            // The kubelet is deleting the pod's cgroup or directory.
            return false;
        }
        for (var mount : mounts) {
            if (!flushedDevices.contains(mount.device()) && !fileSystems.flush(mount)) {
                return false;
            }
            flushedDevices.add(mount.device());
        }
        for (var pod : pods) {
            ledger.update(pod.uid(), status -> status.advancedTo(WatchStatus.Phase.FLUSHED));
        }
        return true;
    }
}
