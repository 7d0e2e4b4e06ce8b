package io.quorate.wire;

import io.quorate.core.state.NodeStorage;
import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The guard's answer to a {@link Watch}. The agent reports it to the operator, and the next guard continues from it.
 *
 * @param bootId the node's boot, as the kubelet reports it
 * @param armedEpoch the epoch under which the guard has confirmed the watch, or 0. Until then, the watch has no effect
 * @param obstacle see {@link NodeStorage.Pod#obstacle}; one line
 * @param mountPoints the directories at which the kubelet has had the pod's volumes mounted
 */
public record WatchStatus(String bootId, long armedEpoch, Phase phase, String obstacle, Set<String> mountPoints) {

    /** The phases follow each other in this order, though some may be skipped. */
    public enum Phase {
        /** The pod has not started, so the kubelet may still mount a volume. */
        WAITING,
        /** All volumes are mounted. */
        STARTED,
        /** The watch has expired. The pod is killed, never runs again, and its volumes are being flushed. */
        CLOSING,
        /** Every write has completed, and no more can be issued. */
        FLUSHED,
        /** A flushed block volume has stayed mounted for so long that only a reset frees it for the next node. */
        LINGERING,
        /** The pod has stopped, and the kubelet has unmounted its volumes. */
        UNMOUNTED
    }

    private static final Pattern TEXT = Pattern
            .compile("(\\S+) (\\d{1,18}) (WAITING|STARTED|CLOSING|FLUSHED|LINGERING|UNMOUNTED) (.*)\n((?s).*)\n");

    public WatchStatus {
        mountPoints = Set.copyOf(mountPoints);
    }

    public static WatchStatus first(String bootId) {
        return new WatchStatus(bootId, 0, Phase.WAITING, "", Set.of());
    }

    /** Returns whether the watchdog must be running for this pod. */
    public boolean isArmed() {
        return armedEpoch > 0 && phase != Phase.UNMOUNTED;
    }

    /** Returns whether the watchdog may be fed only while the watch is valid. */
    public boolean needsValidWatch() {
        return isArmed() && phase != Phase.FLUSHED;
    }

    /** Returns whether the guard has killed the pod, and its volumes may still be mounted. */
    public boolean isClosed() {
        return phase == Phase.CLOSING || phase == Phase.FLUSHED || phase == Phase.LINGERING;
    }

    public WatchStatus armedUnder(long epoch) { return new WatchStatus(bootId, epoch, phase, obstacle, mountPoints); }

    /** Does not go back to an earlier phase. */
    public WatchStatus advancedTo(Phase next) {
        return next.compareTo(phase) > 0 ? new WatchStatus(bootId, armedEpoch, next, obstacle, mountPoints) : this;
    }

    /** Adds mount points to the known ones, and replaces the obstacle. */
    public WatchStatus withMounts(Collection<String> found, String nextObstacle) {
        var all = new HashSet<>(mountPoints);
        all.addAll(found);
        return new WatchStatus(bootId, armedEpoch, phase, nextObstacle, all);
    }

    public NodeStorage.Pod report() {
        return new NodeStorage.Pod(armedEpoch, bootId, phase == Phase.UNMOUNTED, obstacle, "");
    }

    /** Returns the content of the status file: one line with the first four components, then the mount points. The format must not change. */
    public String format() {
        return bootId + " " + armedEpoch + " " + phase + " " + obstacle.replaceAll("\\R", " ") + "\n"
                + String.join("\n", new TreeSet<>(mountPoints)) + "\n";
    }

    /** Parses the output of {@link #format}. Returns empty for anything else. */
    public static Optional<WatchStatus> parse(String text) {
        var parts = TEXT.matcher(text);
        return parts.matches()
                ? Optional.of(new WatchStatus(parts.group(1), Long.parseLong(parts.group(2)),
                        Phase.valueOf(parts.group(3)), parts.group(4),
                        Set.copyOf(parts.group(5).lines().toList())))
                : Optional.empty();
    }
}
