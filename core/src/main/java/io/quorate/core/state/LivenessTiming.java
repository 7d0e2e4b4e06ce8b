package io.quorate.core.state;

import io.quorate.core.state.Heartbeat.Kind;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * The times by which node liveness is judged.
 *
 * @param downAfter the silence after which a node with the default interval counts as down
 * @param recoveryDelay the time that kubelets get to reconnect after a common outage. One retries within 7 s, but needs 45 s to notice a
 *     connection that was cut without a reset
 */
public record LivenessTiming(Duration downAfter, Duration recoveryDelay) {
    /** How often a kubelet renews its Lease by default. All limits are set for this interval. */
    public static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(10);
    /** How often the operator asks the API server for its revision. */
    public static final Duration PROBE_INTERVAL = Duration.ofSeconds(2);
    /** A longer time without a response is an outage. The probes therefore date each renewal to within this time. */
    public static final Duration MAX_GAP = PROBE_INTERVAL.multipliedBy(3);

    /**
     * What is known about a node's latest renewal, without any adjustment.
     *
     * @param sinceConnecting whether it is known to have been written since the operator connected
     * @param beforeMassSilence whether most nodes have been late at once since then
     * @param longestInterval what the interval may turn out to be, once more renewals are known
     */
    public record Renewal(boolean sinceConnecting, boolean beforeMassSilence, Duration interval,
            Duration longestInterval) {}

    /** Exactly one case applies, so allowances never add up beyond the slack and one recovery delay. */
    public Heartbeat assess(Renewal renewal, Duration unrenewedFor) {
        var interval = renewal.interval();
        var slack = slack(interval);
        var delayed = slack.plus(recoveryDelay);
        if (!renewal.sinceConnecting()) {
            return new Heartbeat(Kind.UNPROVEN, unrenewedFor, interval, delayed);
        }
        var heard = new Heartbeat(Kind.HEARD, unrenewedFor, interval, slack);
        if (!heard.isSilent(downAfter) || recoveryDelay.isZero()) {
            return heard;
        }
        if (renewal.beforeMassSilence()) {
            return new Heartbeat(Kind.MASS_SILENCE, unrenewedFor, interval, delayed);
        }
        // A node that needed more than the delay would not stay Ready.
        var possible = Collections.min(List.of(slack(renewal.longestInterval()), delayed));
        return possible.compareTo(slack) > 0
                ? new Heartbeat(Kind.UNCERTAIN_INTERVAL, unrenewedFor, interval, possible)
                : heard;
    }

    /** Returns {@link #downAfter} for a node with this interval, which may miss as many renewals as any other. */
    public Duration overdueAfter(Duration interval) {
        return downAfter.plus(slack(interval));
    }

    /** Returns when a node counts towards a mass silence. That is earlier, because nodes that are cut off together time out one by one. */
    public Duration lateAfter(Duration interval) {
        return Collections.min(List.of(interval.plusNanos(interval.toNanos() / 4), overdueAfter(interval)));
    }

    private Duration slack(Duration interval) {
        var excess = interval.minus(DEFAULT_INTERVAL).toMillis();
        return excess <= 0 ? Duration.ZERO : downAfter.multipliedBy(excess).dividedBy(DEFAULT_INTERVAL.toMillis());
    }
}
