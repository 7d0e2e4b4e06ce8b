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
 * Pods that run on though their group is gone, in files: a kubelet that has started anew, as after a boot, asks again whether they may
 * start.
 */
public record ReleasedPodStore(Path directory) {

    private static final Logger LOG = LoggerFactory.getLogger(ReleasedPodStore.class);

    /** @param epoch that the pod was started under, which its containers go on to see */
    void add(String pod, long epoch) {
        try {
            Files.createDirectories(directory);
            AtomicFile.write(directory.resolve(pod), Long.toString(epoch));
        } catch (IOException e) {
            LOG.error("pod {}, whose group is gone, will not start after a boot, as it can't be written down: {}", pod,
                    e.toString());
        }
    }

    /** Empty for a pod of which nothing is known here. */
    Optional<Permit> permit(String pod, String boot) {
        try {
            return Optional
                    .of(new Permit("-", Long.parseLong(AtomicFile.read(directory.resolve(pod))), boot, Permit.UNLIMITED,
                            false));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException | NumberFormatException _) {
            return Optional.of(new Permit("-", 0, boot, Permit.UNLIMITED, false));
        }
    }

    /** The pod has ended. */
    void remove(String pod) throws IOException { AtomicFile.delete(directory.resolve(pod)); }
}
