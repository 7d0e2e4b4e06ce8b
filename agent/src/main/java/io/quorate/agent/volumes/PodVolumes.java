package io.quorate.agent.volumes;

import java.util.List;
import java.util.Optional;

/**
 * The volumes that the kubelet has mounted for one pod, at one moment.
 *
 * @param mounts those that can write late, with the staging mounts that no other pod uses
 * @param obstacle why not even a reset would end the node's writes to them, or empty text
 * @param unmounting whether an unmount may be under way. The kernel drops a mount from its table before it writes the last blocks, but
 *     the directory is removed only afterwards
 * @param rawBlock whether the pod has a volume without a file system
 * @param setUp whether the kubelet has begun to set up any volume, and has not torn it down
 */
public record PodVolumes(List<Mount> mounts, String obstacle, boolean unmounting, boolean rawBlock, boolean setUp) {

    public boolean areUnmounted() { return mounts.isEmpty() && !unmounting && !setUp; }

    /** Returns why a flush could not end all writes, if it could not. */
    public Optional<String> whyNotFlushable() {
        if (!obstacle.isEmpty()) {
            return Optional.of(obstacle);
        }
        return rawBlock
                ? Optional.of("it has a raw block volume")
                : mounts.stream().flatMap(mount -> FileSystemFlush.whyUnsupported(mount).stream()).findFirst();
    }
}
