package io.quorate.port.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.fixture.Manifests;
import io.quorate.port.ApiException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@EnableKubernetesMockClient(crud = true, https = false)
class CachingReaderTest {

    KubernetesClient client;
    KubernetesMockServer server;

    private CacheFixture group;

    @BeforeEach
    void create_cluster() {
        group = new CacheFixture(client, server);
    }

    @Test
    void a_live_pass_reads_each_object_once() {
        assertThat(group.requests(group::readAll)).isEqualTo(3);
        assertThat(group.requests(group::readAll)).isZero();
    }

    @Test
    void a_new_live_pass_reads_the_object_again() {
        assertThat(group.requests(() -> {
            group.api().node("w1");
            group.cache.beginLive();
            group.api().node("w1");
        })).isEqualTo(2);
    }

    /** The informer caches are empty in this test. */
    @ParameterizedTest
    @EnumSource(names = {"LIVE", "LIVE_AFTER_EVENT"})
    void a_live_mode_does_not_read_from_the_informers(ReadMode mode) {
        client.resource(Manifests.read("{metadata: {namespace: shop, name: db}, spec: {nodes: [w1]}}",
                ResourceGroup.class)).create();
        client.resource(CacheFixture.fence()).create();
        var reader = new CachingReader(mode, group.cache, group.shared);

        assertThat(reader.group("shop", "db")).isPresent();
        assertThat(reader.configMap("shop", "record")).isPresent();
        assertThat(reader.node("w1")).isPresent();
        assertThat(reader.pod("shop", "db-0")).isPresent();
        assertThat(reader.podsWithLabels("shop", CacheFixture.GROUP_LABEL)).hasSize(1);
        assertThat(reader.nodeFence("w1.x")).isPresent();
    }

    @Test
    void an_api_keeps_its_mode_when_the_cache_changes_to_another() {
        var api = group.api();
        group.cache.endLive(false);

        assertThat(api.mode()).isEqualTo(ReadMode.LIVE);
        assertThat(api.node("w1")).isPresent();
    }

    /** Otherwise a group that was just recreated would count as deleted, and lose its reservation on a node. */
    @Test
    void a_group_that_was_not_found_is_read_again() {
        assertThat(group.api().group("shop", "db")).isEmpty();
        client.resource(Manifests.read("{metadata: {namespace: shop, name: db}, spec: {nodes: [w1]}}",
                ResourceGroup.class)).create();

        assertThat(group.api().group("shop", "db")).isPresent();
    }

    @Test
    void a_cached_pass_reads_watched_kinds_from_the_informers() {
        group.informers.sync(client);
        group.readAll();
        group.cache.endLive(false);
        client.pods().inNamespace("shop").withName("db-0")
                .edit(p -> p.edit().editMetadata().addToLabels("new", "").endMetadata().build());

        assertThat(group.requests(() -> assertThat(group.api().podsWithLabels("shop", CacheFixture.GROUP_LABEL))
                .extracting(p -> p.getMetadata().getLabels()).containsExactly(CacheFixture.GROUP_LABEL))).isZero();
    }

    @Test
    void a_cached_pass_counts_as_current_but_reuses_lease_reads_since_the_last_live_pass() {
        group.nanoTime.set(5);
        assertThat(group.api().observedSince()).isZero();
        group.cache.endLive(false);
        assertThat(group.api()).returns(5L, CachingApi::observedSince).returns(0L, CachingApi::liveReadsSince)
                .returns(ReadMode.CACHED, CachingApi::mode);
        group.cache.resync(Duration.ofNanos(2));
        assertThat(group.api()).returns(3L, CachingApi::liveReadsSince).returns(ReadMode.CACHED, CachingApi::mode);
        group.cache.beginLive();
        assertThat(group.api()).returns(5L, CachingApi::liveReadsSince).returns(ReadMode.LIVE, CachingApi::mode);
    }

    private static ConfigMap nodeRecord() {
        return new ConfigMapBuilder().withNewMetadata().withNamespace("quorate-system").withName("node-w1")
                .withResourceVersion("10").addToLabels(Names.RECORD_LABEL, "node").endMetadata().build();
    }

    private Optional<ConfigMap> readNodeRecord() { return group.api().configMap("quorate-system", "node-w1"); }

    @Test
    void a_cached_pass_reads_node_records_from_the_informer() {
        group.cache.endLive(false);
        group.shared.onNodeRecordUpdated(nodeRecord());
        assertThat(group.requests(() -> assertThat(readNodeRecord()).contains(nodeRecord()))).isZero();

        group.shared.onNodeRecordDeleted(nodeRecord());
        assertThat(readNodeRecord()).isEmpty();
    }

    @Test
    void a_live_pass_ignores_node_records_from_the_informer() {
        group.shared.onNodeRecordUpdated(nodeRecord());
        assertThat(group.requests(() -> assertThat(readNodeRecord()).isEmpty())).isEqualTo(1);
    }

    @Test
    void a_live_pass_sees_the_node_record_that_another_group_has_written() {
        client.resource("apiVersion: v1\nkind: ConfigMap\nmetadata: {namespace: quorate-system, name: node-w1,"
                + " labels: {quorate.io/record: node}}\ndata: {a: '1'}").create();
        var before = readNodeRecord().orElseThrow();

        group.shared.api(new ReconcileCache(group.nanoTime::get))
                .update(before.edit().withData(Map.of("a", "2")).build());

        assertThat(readNodeRecord().orElseThrow().getData()).isEqualTo(Map.of("a", "2"));
    }

    @Test
    void a_cached_pass_reuses_unwatched_objects_until_a_resync() {
        client.resource("apiVersion: batch/v1\nkind: Job\nmetadata: {namespace: shop, name: db}\nspec: {}").create();
        group.api().job("shop", "db");
        group.cache.endLive(false);
        assertThat(group.requests(() -> group.api().job("shop", "db"))).isZero();

        group.cache.resync(Duration.ZERO);
        assertThat(group.requests(() -> group.api().job("shop", "db"))).isEqualTo(1);
    }

    @Test
    void a_workload_comes_from_the_informer_in_a_cached_pass_and_from_the_api_server_in_a_live_pass() {
        client.resource("""
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {namespace: shop, name: db}
                spec: {template: {metadata: {labels: {quorate.io/group: db}}}}
                """).create();
        group.informers.sync(client);
        group.cache.endLive(false);
        assertThat(group.requests(() -> assertThat(group.api().statefulSet("shop", "db")).isPresent())).isZero();

        group.cache.beginLive();
        assertThat(group.requests(() -> group.api().statefulSet("shop", "db"))).isEqualTo(1);
    }

    @Test
    void a_workload_whose_template_has_lost_the_group_label_is_read_live() {
        client.resource("apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {namespace: shop, name: db}\nspec: {}")
                .create();
        group.informers.sync(client);
        group.cache.endLive(false);
        assertThat(group.requests(() -> assertThat(group.api().statefulSet("shop", "db")).isPresent())).isEqualTo(1);
    }

    @Test
    void lists_are_cached_by_selector() {
        group.readAll();
        assertThat(group.requests(() -> assertThat(group.api().podsWithLabels("shop", Map.of("app", "db"))).isEmpty()))
                .isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"LIVE, 1", "LIVE_AFTER_EVENT, 0"})
    void only_a_pass_after_an_event_takes_the_latest_node_record_from_the_informer(ReadMode mode, int requests) {
        group.shared.onNodeRecordUpdated(nodeRecord());
        var reader = new CachingReader(mode, group.cache, group.shared);

        assertThat(group.requests(() -> reader.latestNodeRecord("quorate-system", "node-w1"))).isEqualTo(requests);
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "true, 1"})
    void a_workload_is_read_live_if_the_informer_lags_behind_its_pods(boolean podAdded, int requests) {
        client.resource("""
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {namespace: shop, name: db}
                spec: {template: {metadata: {labels: {quorate.io/group: db}}}}
                """).create();
        group.informers.sync(client);
        if (podAdded) {
            client.resource(
                    "apiVersion: v1\nkind: Pod\nmetadata: {namespace: shop, name: db-1, labels: {quorate.io/group: db}}")
                    .create();
        }
        var reader = new CachingReader(ReadMode.LIVE_AFTER_EVENT, group.cache, group.shared);
        reader.podsWithLabels("shop", CacheFixture.GROUP_LABEL);

        assertThat(group.requests(() -> assertThat(reader.statefulSet("shop", "db")).isPresent())).isEqualTo(requests);
    }

    @Test
    void a_group_that_has_settled_keeps_no_results_of_its_live_pass() {
        group.readAll();
        group.cache.endLive(true);

        group.cache.endLive(false);

        assertThat(group.cache.results().findPod("shop", "db-0")).isEmpty();
        assertThat(group.cache.tryResumeLive(_ -> false)).isFalse();
    }

    @Test
    void a_node_record_that_the_informer_lacks_is_read_after_its_creation_has_failed() {
        var record = nodeRecord().edit().editMetadata().withResourceVersion(null).endMetadata().build();
        client.resource(record).create();
        group.cache.beginLiveAfterEvent();
        assertThat(group.api().latestNodeRecord("quorate-system", "node-w1")).isEmpty();

        assertThatExceptionOfType(ApiException.class).isThrownBy(() -> group.api().create(record));

        assertThat(group.api().latestNodeRecord("quorate-system", "node-w1")).isPresent();
    }
}
