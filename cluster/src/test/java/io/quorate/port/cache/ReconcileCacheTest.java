package io.quorate.port.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.quorate.api.v1alpha1.ResourceGroup;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReconcileCacheTest {

    private final AtomicLong nanoTime = new AtomicLong();
    private final ReconcileCache answers = new ReconcileCache(nanoTime::get);

    private static Pod pod(String version) {
        return new PodBuilder().withNewMetadata().withNamespace("shop").withName("db-0").withUid("u1")
                .withResourceVersion(version).endMetadata().build();
    }

    private List<Pod> pods() { return answers.all(Pod.class, "shop", "db", () -> List.of(pod("1"))); }

    @ParameterizedTest
    @CsvSource({"2, false", "2.1, true"})
    void a_look_that_is_held_up_is_old(double seconds, boolean old) {
        nanoTime.set((long) (seconds * 1e9));
        assertThat(answers.old()).isEqualTo(old);
        answers.look();
        assertThat(answers.old()).isFalse();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"it runs, , 0, false, true", "it is stopping, 2026-01-01T00:00:00Z, 30, false, true",
            "it is held, 2026-01-01T00:00:00Z, 0, true, true", "it is gone, 2026-01-01T00:00:00Z, 0, false, false"})
    void a_pod_is_known_as_it_was_written(String what, String deleted, long grace, boolean held, boolean there) {
        pods();
        var written = pod("2").edit().editMetadata().withDeletionTimestamp(deleted)
                .withDeletionGracePeriodSeconds(grace).withFinalizers(held ? List.of("a/b") : List.of()).endMetadata()
                .build();

        answers.untold(written);

        assertThat(pods()).isEqualTo(there ? List.of(written) : List.of());
        assertThat(answers.one(Pod.class, "shop", "db-0", () -> {
            throw new AssertionError("asked again");
        }).isPresent()).isEqualTo(there);
        assertThat(answers.latest(Pod.class, List.of(pod("1")))).isEqualTo(there ? List.of(written) : List.of());
    }

    /** Else a group that was declared again would be taken for gone, and its room on a node given away. */
    @Test
    void group_that_was_not_there_is_asked_for_again() {
        assertThat(answers.one(ResourceGroup.class, "shop", "db", Optional::empty)).isEmpty();

        assertThat(answers.one(ResourceGroup.class, "shop", "db", () -> Optional.of(new ResourceGroup()))).isPresent();
    }

    @Test
    void what_a_glance_has_asked_for_counts_in_the_look_that_follows() {
        answers.rest(false);
        nanoTime.set(5);
        answers.glance();
        assertThat(workload("1")).isEqualTo("1");
        nanoTime.set(6);
        answers.lookAtNews();
        assertThat(workload("2")).isEqualTo("1");
        assertThat(answers.since()).as("it was so then, or later").isEqualTo(5);

        answers.rest(false);
        answers.glance();
        answers.lookAtNews();
        assertThat(workload("3")).as("it was asked for in an earlier one").isEqualTo("3");
    }

    /** A workload that is scaled up, say, which nobody watches. */
    @Test
    void what_makes_pods_is_asked_for_again_once_there_is_another() {
        answers.noted(pods());
        assertThat(workload("1")).isEqualTo("1");
        answers.noted(pods());
        assertThat(workload("2")).isEqualTo("1");
        answers.noted(List.of());
        assertThat(workload("3")).isEqualTo("3");
    }

    private String workload(String version) {
        return answers.one(StatefulSet.class, "shop", "db", () -> Optional.of(new StatefulSetBuilder().withNewMetadata()
                .withResourceVersion(version).endMetadata().build())).orElseThrow().getMetadata().getResourceVersion();
    }

    @Test
    void what_a_watch_tells_later_counts() {
        answers.untold(pod("2"));
        assertThat(answers.latest(Pod.class, List.of(pod("10")))).containsExactly(pod("10"));
        assertThat(answers.latest(Pod.class, List.of(pod("1")))).as("it has caught up, and may have been made anew")
                .containsExactly(pod("1"));
    }

    @Test
    void a_glance_is_as_of_now_and_knows_of_silent_nodes_from_the_look_before() {
        nanoTime.set(5);
        assertThat(answers.since()).isZero();
        answers.rest(false);
        assertThat(answers).returns(5L, ReconcileCache::since).returns(0L, ReconcileCache::asked).returns(true,
                ReconcileCache::glances);
        answers.forget(Duration.ofNanos(2));
        assertThat(answers).returns(3L, ReconcileCache::asked).returns(true, ReconcileCache::glances);
        answers.look();
        assertThat(answers).returns(5L, ReconcileCache::asked).returns(false, ReconcileCache::glances);
    }
}
