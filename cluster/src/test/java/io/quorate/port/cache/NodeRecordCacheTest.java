package io.quorate.port.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.quorate.api.v1alpha1.Names;
import io.quorate.port.ApiException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class NodeRecordCacheTest {

    private final AtomicLong nanoTime = new AtomicLong();
    private final NodeRecordCache records = new NodeRecordCache(nanoTime::get);

    private static ConfigMap record(String version) {
        return new ConfigMapBuilder().withNewMetadata().withName("node-w1").withResourceVersion(version)
                .addToLabels(Names.RECORD_LABEL, "node").endMetadata().build();
    }

    @Test
    void a_late_informer_event_does_not_replace_a_newer_version() {
        records.onUpdated(record("10"));
        records.onUpdated(record("9"));
        assertThat(records.latest("node-w1")).contains(record("10"));
        records.onDeleted(record("10"));
        assertThat(records.latest("node-w1")).isEmpty();
    }

    @Test
    void a_live_pass_uses_only_responses_received_since_it_began() {
        records.onUpdated(record("9"));
        assertThat(records.liveSince("node-w1", 0)).isEmpty();
        nanoTime.set(5);
        records.onLiveRead("node-w1", Optional.of(record("10")));
        assertThat(records.liveSince("node-w1", 5)).contains(record("10"));
        assertThat(records.liveSince("node-w1", 6)).isEmpty();
        records.onLiveRead("node-w1", Optional.empty());
        assertThat(records.liveSince("node-w1", 5)).isEmpty();
    }

    @Test
    void an_outdated_write_conflicts_without_a_request() {
        records.write(record("10"), () -> record("11"));
        assertThat(records.write(record("11"), () -> record("12"))).isEqualTo(record("12"));

        assertThatThrownBy(() -> records.write(record("11"), () -> {
            throw new AssertionError("unexpected request");
        })).isInstanceOfSatisfying(ApiException.class, e -> assertThat(e.overtaken()).isTrue());
        assertThatThrownBy(() -> records.write(record(null), () -> {
            throw new AssertionError("unexpected request");
        })).as("the record already exists").isInstanceOf(ApiException.class);
    }

    /** A write that got no response may still have been applied. */
    @Test
    void a_failed_write_evicts_the_record() {
        records.onUpdated(record("10"));
        assertThatThrownBy(() -> records.write(record("10"), () -> {
            throw new ApiException(0, false, "no response", null);
        })).isInstanceOf(ApiException.class);
        assertThat(records.latest("node-w1")).isEmpty();
    }
}
