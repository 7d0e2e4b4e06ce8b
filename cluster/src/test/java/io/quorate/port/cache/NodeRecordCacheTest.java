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
    void a_watch_may_be_late() {
        records.told(record("10"));
        records.told(record("9"));
        assertThat(records.latest("node-w1")).contains(record("10"));
        records.gone(record("10"));
        assertThat(records.latest("node-w1")).isEmpty();
    }

    @Test
    void who_looks_goes_by_what_was_read_since() {
        records.told(record("9"));
        assertThat(records.asked("node-w1", 0)).isEmpty();
        nanoTime.set(5);
        records.read("node-w1", Optional.of(record("10")));
        assertThat(records.asked("node-w1", 5)).contains(record("10"));
        assertThat(records.asked("node-w1", 6)).isEmpty();
        records.read("node-w1", Optional.empty());
        assertThat(records.asked("node-w1", 5)).isEmpty();
    }

    @Test
    void who_was_overtaken_need_not_ask_to_be_refused() {
        records.write(record("10"), () -> record("11"));
        assertThat(records.write(record("11"), () -> record("12"))).isEqualTo(record("12"));

        assertThatThrownBy(() -> records.write(record("11"), () -> {
            throw new AssertionError("asked");
        })).isInstanceOfSatisfying(ApiException.class, e -> assertThat(e.overtaken()).isTrue());
        assertThatThrownBy(() -> records.write(record(null), () -> {
            throw new AssertionError("asked");
        })).as("it was made meanwhile").isInstanceOf(ApiException.class);
    }

    /** Maybe it was written all the same. */
    @Test
    void after_a_write_that_failed_nothing_is_known() {
        records.told(record("10"));
        assertThatThrownBy(() -> records.write(record("10"), () -> {
            throw new ApiException(0, false, "no answer", null);
        })).isInstanceOf(ApiException.class);
        assertThat(records.latest("node-w1")).isEmpty();
    }
}
