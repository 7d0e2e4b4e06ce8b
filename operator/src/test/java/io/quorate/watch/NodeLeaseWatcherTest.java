package io.quorate.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.quorate.observe.heartbeat.Heartbeats;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeLeaseWatcherTest {

    private static final Lease LEASE = new LeaseBuilder().withNewMetadata().withName("w1").withResourceVersion("1")
            .endMetadata().withNewSpec().withRenewTime(ZonedDateTime.parse("2026-01-01T00:00:00Z")).endSpec().build();

    private final List<String> changed = new ArrayList<>();
    private final Heartbeats heartbeats = new Heartbeats(() -> 0, Duration.ofSeconds(20),
            Duration.ZERO);
    private final NodeLeaseWatcher watcher = new NodeLeaseWatcher(heartbeats, changed::add);

    /** The renewal contradicts the taint, which must be written to the node's record. */
    @Test
    void only_the_first_renewal_under_an_out_of_service_taint_is_reported() {
        watcher.onLease(CacheEvent.added(LEASE));
        assertThat(heartbeats.renewedUnderTaint("w1", true)).isFalse();

        watcher.onLease(CacheEvent.updated(LEASE, renewal(2)));
        watcher.onLease(CacheEvent.updated(renewal(2), renewal(3)));

        assertThat(changed).containsExactly("w1");
    }

    private static Lease renewal(int version) {
        return new LeaseBuilder(LEASE).editMetadata().withResourceVersion(Integer.toString(version)).endMetadata()
                .editSpec().withRenewTime(LEASE.getSpec().getRenewTime().plusSeconds(version)).endSpec().build();
    }

    @Test
    void a_deleted_lease_is_reported() {
        watcher.onLease(CacheEvent.deleted(LEASE));
        assertThat(changed).containsExactly("w1");
    }
}
