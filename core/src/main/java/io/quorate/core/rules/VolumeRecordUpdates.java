package io.quorate.core.rules;

import io.quorate.core.owners.Situation;
import io.quorate.core.record.Lists;
import io.quorate.core.record.VolumeRecord;
import io.quorate.core.record.VotingRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Derives the {@link VolumeRecord} from the report of the active node's agent. */
final class VolumeRecordUpdates {

    private VolumeRecordUpdates() {}

    /** @param voting the next voting record, with the volumes as they were recorded so far */
    static VolumeRecord next(Situation s, VotingRecord voting) {
        var watched = new HashMap<String, String>();
        var networkPaths = new HashMap<String, String>();
        for (var pod : voting.pods()) {
            watchedBoot(s, voting, pod).ifPresent(boot -> watched.put(pod, boot));
            // The pod keeps its mount even if the host has given it up since.
            Optional.ofNullable(voting.volumes().networkPaths().get(pod)).or(() -> networkPath(s, pod))
                    .ifPresent(path -> networkPaths.put(pod, path));
        }
        return new VolumeRecord(watched, networkPaths);
    }

    /** While the voters change, the watchdog may still be armed under the previous epoch. That counts if the timeout is the same. */
    private static Optional<String> watchedBoot(Situation s, VotingRecord voting, String pod) {
        var storage = s.state().agents().storage();
        var reported = storage.pod(pod);
        var timeout = voting.config().flatMap(config -> config.timing().watchdog());
        var armed = timeout.isPresent() && Lists.any(voting.configs(),
                config -> config.epoch() == reported.armedEpoch() && config.timing().watchdog().equals(timeout));
        // The guard disarms the watchdog after the unmount, which is harmless only if the pod cannot start again.
        var disarmed = reported.unmounted() && s.state().pod(pod).filter(p -> !p.deleted()).isPresent();
        return armed && !disarmed && storage.obstacle(pod).isEmpty()
                ? Optional.of(reported.bootId())
                : Optional.empty();
    }

    /** The node's mount table answers before the pod starts. Only the mounts of its containers reveal a path that is a symbolic link. */
    private static Optional<String> networkPath(Situation s, String pod) {
        var storage = s.state().agents().storage();
        return s.state().surroundings().freezeLimits().hostPaths().getOrDefault(pod, List.of()).stream()
                .flatMap(path -> new TreeMap<>(storage.networkMounts()).entrySet().stream()
                        .filter(mount -> overlap(path, mount.getKey()))
                        .map(mount -> "host path " + path + " reaches the " + mount.getValue() + " mount "
                                + mount.getKey()))
                .findFirst().or(() -> Optional.of(storage.pod(pod).networkPath()).filter(path -> !path.isEmpty()));
    }

    /** A container also gets the mounts below a host path. */
    private static boolean overlap(String one, String other) {
        return asDirectory(one).startsWith(asDirectory(other)) || asDirectory(other).startsWith(asDirectory(one));
    }

    private static String asDirectory(String path) { return (path + "/").replaceAll("/+", "/"); }
}
