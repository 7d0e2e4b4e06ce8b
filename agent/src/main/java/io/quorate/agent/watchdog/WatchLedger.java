package io.quorate.agent.watchdog;

import io.quorate.wire.WatchStatus;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The watches as the guard last read them, and their statuses. The guard's threads share it, and it stores every change for the next guard. */
final class WatchLedger {

    private final WatchFiles files;
    private final String bootId;
    private final Map<String, WatchedPod> pods = new TreeMap<>();
    /** The statuses in the files. */
    private final Map<String, Optional<WatchStatus>> stored;

    /** @param bootId as the kubelet reports it */
    WatchLedger(WatchFiles files, String bootId) throws IOException {
        this.files = files;
        this.bootId = bootId;
        stored = files.readStatuses();
        // An unreadable status may have been reported as armed.
        stored.forEach((uid, status) -> Optional.of(status.orElse(WatchStatus.first(bootId).armedUnder(1)))
                .filter(s -> s.bootId().equals(bootId))
                .ifPresent(s -> pods.put(uid, new WatchedPod(uid, Optional.empty(), s))));
        readWatches();
    }

    /** Reads the watches. If that fails, the previous ones stay in force until they expire. */
    synchronized void refresh() throws IOException {
        readWatches();
        store();
    }

    private void readWatches() throws IOException {
        var watches = files.readWatches();
        pods.keySet().retainAll(watches.keySet());
        watches.forEach((uid, watch) -> pods.merge(uid, new WatchedPod(uid, watch, WatchStatus.first(bootId)),
                (known, _) -> new WatchedPod(uid, watch.or(known::watch), known.status())));
        // A pod that was wrongly taken for stopped may still start, so it begins again with an unconfirmed watch.
        pods.replaceAll((uid, pod) -> pod.status().phase() == WatchStatus.Phase.UNMOUNTED && !pod.isStopped()
                ? new WatchedPod(uid, pod.watch(), WatchStatus.first(bootId))
                : pod);
    }

    synchronized List<WatchedPod> pods() { return List.copyOf(pods.values()); }

    /** Changes the status of a pod that still has a watch. The change applies even if it cannot be stored yet. */
    synchronized void update(String uid, UnaryOperator<WatchStatus> change) throws IOException {
        pods.computeIfPresent(uid, (_, pod) -> new WatchedPod(uid, pod.watch(), change.apply(pod.status())));
        store();
    }

    private void store() throws IOException {
        for (var uid : List.copyOf(stored.keySet())) {
            if (!pods.containsKey(uid)) {
                files.statuses.remove(uid);
                stored.remove(uid);
            }
        }
        for (var pod : pods.values()) {
            if (!Optional.of(pod.status()).equals(stored.get(pod.uid()))) {
                files.statuses.put(pod.uid(), pod.status().format());
                stored.put(pod.uid(), Optional.of(pod.status()));
            }
        }
    }
}
