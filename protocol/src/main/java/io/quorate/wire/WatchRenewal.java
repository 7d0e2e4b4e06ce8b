package io.quorate.wire;

import io.quorate.core.voting.LeaseHolder;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides when the {@link Watch} of a pod begins, how long it is valid, and when it ends. It ends only once no seal can count for the
 * pod, or its volumes are unmounted.
 *
 * @param holder this node's lease state for the group
 * @param permanent whether the node has a permanent lease
 * @param uptime the time since the boot that {@code bootId} identifies
 */
public record WatchRenewal(Assignment assignment, Optional<LeaseHolder> holder, boolean permanent, String bootId,
        Duration uptime) {

    /** Returns the first watch of an assigned pod, or empty if it needs none. The guard confirms it once it is valid. */
    public Optional<Watch> first(String pod) {
        return timeout().flatMap(
                timeout -> offered().map(permit -> new Watch(permit, timeout, assignment.stoppedPods().contains(pod))));
    }

    /**
     * Returns what replaces a pod's watch, or empty if it ends.
     *
     * @param unmounted whether the guard has found the volumes unmounted
     */
    public Optional<Watch> next(String pod, Watch previous, boolean unmounted) {
        var epoch = previous.permit().epoch();
        if (assignment.epoch() == epoch && (permanent || assignment.withdrawn())) {
            return Optional.empty();
        }
        var listed = assignment.pods().contains(pod);
        // An outdated assignment may not list the pod yet, so its absence counts only once the claim has ended, and only while it lasts.
        var stopped = assignment.stoppedPods().contains(pod)
                || !listed && (previous.stopped() || assignment.epoch() > epoch || assignment.config().isEmpty());
        // The operator needs the report of the unmount for as long as it lists the pod.
        if (unmounted && !listed) {
            return Optional.empty();
        }
        var permit = Assignment.superseded(previous.permit(), holder, uptime)
                .or(() -> assignment.nextPermit(pod, previous.permit(), offered(), uptime)).orElse(previous.permit());
        return (permit.epoch() > epoch ? timeout() : Optional.of(previous.timeout()))
                .map(timeout -> new Watch(permit, timeout, stopped));
    }

    private Optional<Permit> offered() { return assignment.permit(bootId, holder, permanent); }

    /** The holder keeps the first config of an epoch, also if an operator of 0.2.0 repeats it without the watchdog. */
    private Optional<Duration> timeout() {
        return holder.map(LeaseHolder::config)
                .filter(config -> assignment.config().isPresent() && !permanent && config.epoch() == assignment.epoch())
                .flatMap(config -> config.timing().watchdog());
    }
}
