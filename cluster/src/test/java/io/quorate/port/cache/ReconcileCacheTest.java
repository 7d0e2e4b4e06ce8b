package io.quorate.port.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.quorate.api.v1alpha1.NodeFence;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReconcileCacheTest {

    private final AtomicLong nanoTime = new AtomicLong();
    private final ReconcileCache cache = new ReconcileCache(nanoTime::get);

    /** Reads a kind whose source has the given version, and returns the version that the caller gets. */
    private String read(HasMetadata source, String version) {
        source.setMetadata(new ObjectMetaBuilder().withResourceVersion(version).build());
        return readOne(source.getClass(), source).getMetadata().getResourceVersion();
    }

    private <T extends HasMetadata> T readOne(Class<T> kind, HasMetadata source) {
        return cache.read(cache.mode(), kind, "shop", "db", () -> List.of(kind.cast(source))).getFirst();
    }

    @ParameterizedTest
    @CsvSource({"2, false", "2.1, true"})
    void a_live_pass_expires_after_two_seconds(double seconds, boolean expired) {
        nanoTime.set((long) (seconds * 1e9));
        assertThat(cache.isInLivePass()).isEqualTo(!expired);
        cache.beginLive();
        assertThat(cache.isInLivePass()).isTrue();
    }

    @Test
    void a_new_live_pass_reuses_nothing() {
        read(new Node(), "1");
        nanoTime.set(5);

        cache.beginLive();

        assertThat(read(new Node(), "2")).isEqualTo("2");
        assertThat(cache.nodesSince()).isEqualTo(5);
        assertThat(cache.fencesSince()).isEqualTo(5);
    }

    @Test
    void a_resumed_pass_reads_only_changed_objects_again() {
        read(new Node(), "1");
        read(new ConfigMap(), "1");
        cache.endLive(true);
        assertThat(cache.mode()).isEqualTo(ReadMode.CACHED);

        assertThat(cache.tryResumeLive(Node.class::isInstance)).isTrue();

        assertThat(cache.mode()).isEqualTo(ReadMode.LIVE_AFTER_EVENT);
        assertThat(read(new Node(), "2")).isEqualTo("2");
        assertThat(read(new ConfigMap(), "2")).isEqualTo("1");
    }

    @Test
    void an_expired_pass_is_not_resumed() {
        cache.endLive(true);
        nanoTime.set(ReconcileCache.LIVE_PASS_TIMEOUT.toNanos() + 1);
        assertThat(cache.tryResumeLive(_ -> false)).isFalse();
    }

    @Test
    void a_pass_is_not_resumed_after_a_resync() {
        cache.endLive(true);
        cache.resync(Duration.ZERO);
        assertThat(cache.tryResumeLive(_ -> false)).isFalse();
    }

    @Test
    void after_a_fence_is_created_the_fences_are_listed_by_a_new_live_request() {
        read(new NodeFence(), "1");
        nanoTime.set(5);

        cache.onFenceCreated(new NodeFence());

        assertThat(cache.fencesSince()).isEqualTo(5);
        assertThat(read(new NodeFence(), "2")).isEqualTo("2");
    }

    @Test
    void an_invalidated_node_is_not_taken_from_an_earlier_request_of_another_group() {
        nanoTime.set(5);
        cache.invalidateNodes(Optional.of("w1"));
        assertThat(cache.nodesSince()).isEqualTo(5);
    }
}
