package io.quorate.agent.pods;

import io.quorate.agent.host.AtomicFile;
import io.quorate.wire.Permit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Persists the pods that keep running after their group was deleted, one file per pod UID. After a restart or a reboot, the kubelet
 * publishes their volumes again, and the agent must admit them although they have no assignment.
 */
public record ReleasedPodStore(Path directory) {

    private static final Logger LOG = LoggerFactory.getLogger(ReleasedPodStore.class);

    /** @param epoch the epoch under which the pod started, which its containers continue to see in their volume */
    void add(String podUid, long epoch) {
        try {
            Files.createDirectories(directory);
            AtomicFile.write(directory.resolve(podUid), Long.toString(epoch));
        } catch (IOException e) {
            LOG.error(
                    "Cannot persist that pod {} has outlived its group; it keeps running, but will not start after a reboot: {}",
                    podUid, e.toString());
        }
    }

    /** Returns an unlimited permit for a released pod, with epoch 0 if its file is unreadable. Empty for any other pod. */
    Optional<Permit> permit(String podUid, String bootId) {
        try {
            return Optional.of(new Permit("-", Long.parseLong(AtomicFile.read(directory.resolve(podUid))), bootId,
                    Permit.UNLIMITED, false));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException | NumberFormatException _) {
            return Optional.of(new Permit("-", 0, bootId, Permit.UNLIMITED, false));
        }
    }

    /** Removes a pod that has terminated. */
    void remove(String podUid) throws IOException {
        AtomicFile.delete(directory.resolve(podUid));
    }
}
