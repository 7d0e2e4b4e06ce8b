package io.quorate.wire;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The agent's request to its guard to protect the volumes of one pod with the watchdog. Unlike the pod's own permit, it begins before
 * the pod is bound to the node, and ends only after the volumes are unmounted.
 *
 * @param permit until when the node may write to the volumes. It is revoked once the group has moved on
 * @param timeout the longest timeout that the watchdog may have, in whole seconds
 * @param stopped whether the kubelet is done with the pod, so that it mounts none of the volumes again
 */
public record Watch(Permit permit, Duration timeout, boolean stopped) {

    private static final Pattern LINE = Pattern.compile("([1-9]\\d{0,3}) (active|stopped) (.*\n)");

    public Watch asStopped() { return new Watch(permit, timeout, true); }

    /** Returns the content of the watch's file: the timeout, {@code active} or {@code stopped}, and the permit. The format must not change. */
    public String format() {
        return timeout.toSeconds() + (stopped ? " stopped " : " active ") + permit.format();
    }

    /** Parses the output of {@link #format}. Returns empty for anything else. */
    public static Optional<Watch> parse(String text) {
        var line = LINE.matcher(text);
        return line.matches()
                ? Permit.parse(line.group(3))
                        .map(permit -> new Watch(permit, Duration.ofSeconds(Long.parseLong(line.group(1))),
                                line.group(2).equals("stopped")))
                : Optional.empty();
    }
}
