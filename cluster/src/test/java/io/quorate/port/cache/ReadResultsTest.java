package io.quorate.port.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;
import io.quorate.api.v1alpha1.NodeFence;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReadResultsTest {

    private static final CacheKey PODS = new CacheKey(Pod.class, "shop", "db");
    private static final CacheKey WORKLOAD = new CacheKey(StatefulSet.class, "shop", "db");

    private final ReadResults results = new ReadResults();

    private static Pod pod(String version) {
        return new PodBuilder().withNewMetadata().withNamespace("shop").withName("db-0").withUid("u1")
                .withResourceVersion(version).endMetadata().build();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"running, , 0, false, true", "terminating, 2026-01-01T00:00:00Z, 30, false, true",
            "held by a finalizer, 2026-01-01T00:00:00Z, 0, true, true",
            "deleted, 2026-01-01T00:00:00Z, 0, false, false"})
    void a_written_pod_replaces_earlier_results(String state, String deleted, long grace, boolean held,
            boolean exists) {
        results.put(PODS, List.of(pod("1")));
        var written = pod("2").edit().editMetadata().withDeletionTimestamp(deleted)
                .withDeletionGracePeriodSeconds(grace).withFinalizers(held ? List.of("a/b") : List.of()).endMetadata()
                .build();
        var ownWrites = new OwnWrites();

        results.replace(written);
        ownWrites.add(written);

        var expected = exists ? List.of(written) : List.<Pod>of();
        assertThat(results.get(PODS)).contains(expected);
        assertThat(results.get(CacheKey.of(written))).contains(expected);
        assertThat(ownWrites.overlay(Pod.class, List.of(pod("1")))).isEqualTo(expected);
    }

    /** For example, the workload may have been scaled. */
    @Test
    void workloads_are_dropped_when_the_group_has_other_pods() {
        results.onGroupPodsListed(List.of(pod("1")));
        results.put(WORKLOAD, List.of(new StatefulSet()));
        results.onGroupPodsListed(List.of(pod("1")));
        assertThat(results.get(WORKLOAD)).isPresent();
        results.onGroupPodsListed(List.of());
        assertThat(results.get(WORKLOAD)).isEmpty();
    }

    /** The volume would otherwise count as shared until the next resync. */
    @ParameterizedTest
    @ValueSource(classes = {PersistentVolumeClaim.class, VolumeAttachment.class})
    void storage_is_read_once_more_when_a_pod_has_started(Class<?> kind) {
        var key = new CacheKey(kind, "shop", "data");
        var running = List.of(pod("2").edit().withNewStatus().withPhase("Running").endStatus().build());
        results.onGroupPodsListed(List.of(pod("1")));
        results.put(key, List.of());

        results.onGroupPodsListed(running);
        assertThat(results.get(key)).isEmpty();

        results.put(key, List.of());
        results.onGroupPodsListed(running);
        assertThat(results.get(key)).isPresent();
    }

    @Test
    void pods_and_changed_or_missing_objects_are_dropped_before_a_pass_is_resumed() {
        var unchanged = new NodeBuilder().withNewMetadata().withName("w1").withUid("n1").endMetadata().build();
        var changed = new NodeBuilder().withNewMetadata().withName("w2").withUid("n2").endMetadata().build();
        var missingFence = new CacheKey(NodeFence.class, null, "w1.x");
        var missingRecord = new CacheKey(ConfigMap.class, "shop", "record");
        results.put(PODS, List.of(pod("1")));
        results.put(missingFence, List.of());
        results.put(missingRecord, List.of());
        results.replace(unchanged);
        results.replace(changed);

        results.invalidateChanged(changed::equals);

        assertThat(List.of(PODS, missingFence, missingRecord, CacheKey.of(unchanged), CacheKey.of(changed)))
                .filteredOn(key -> results.get(key).isPresent()).containsExactly(CacheKey.of(unchanged));
    }
}
