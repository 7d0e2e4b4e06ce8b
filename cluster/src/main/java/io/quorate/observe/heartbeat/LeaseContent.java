package io.quorate.observe.heartbeat;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.quorate.core.state.LivenessTiming;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.Optional;

/**
 * The fields of a node's Lease that matter for its liveness.
 *
 * @param renewal identifies the renewal; empty text if there is no Lease
 * @param renewTime on the node's clock, so it is compared only with the same node's other renewals
 */
record LeaseContent(String renewal, Optional<ZonedDateTime> renewTime, long version, Duration declaredInterval) {
    static final LeaseContent MISSING = new LeaseContent("", Optional.empty(), 0, LivenessTiming.DEFAULT_INTERVAL);
    private static final int RENEWALS_PER_DURATION = 4;

    static LeaseContent of(Lease lease) {
        var time = lease.getSpec().getRenewTime();
        var seconds = lease.getSpec().getLeaseDurationSeconds();
        var version = lease.getMetadata().getResourceVersion();
        return new LeaseContent(String.valueOf(time), Optional.ofNullable(time),
                version == null || version.isEmpty() ? 0 : Long.parseLong(version),
                seconds == null
                        ? LivenessTiming.DEFAULT_INTERVAL
                        : Duration.ofSeconds(seconds).dividedBy(RENEWALS_PER_DURATION));
    }

    boolean exists() { return !renewal.isEmpty(); }
}
