package io.quorate.port.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.quorate.port.ApiException;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@EnableKubernetesMockClient(crud = true, https = false)
class CachingApiTest {

    KubernetesClient client;
    KubernetesMockServer server;

    private CacheFixture group;

    @BeforeEach
    void create_cluster() {
        group = new CacheFixture(client, server);
    }

    @Test
    void a_written_object_is_not_read_again() {
        group.writeEpoch("2");
        assertThat(group.requests(() -> assertThat(group.epoch()).isEqualTo("2"))).isZero();
    }

    @Test
    void after_a_failed_write_everything_is_read_again() {
        group.readAll();
        client.configMaps().inNamespace("shop").withName("record").delete();

        assertThatThrownBy(() -> group.writeEpoch("2")).isInstanceOf(ApiException.class);

        assertThat(group.requests(group::readAll)).isEqualTo(3);
    }

    /** Many groups write to a node record, so a conflict on it says nothing about other objects. */
    @Test
    void after_a_conflict_on_a_node_record_only_that_record_is_read_again() {
        var record = client
                .resource("apiVersion: v1\nkind: ConfigMap\nmetadata: {namespace: shop, name: node-w1, uid: u3,"
                        + " labels: {quorate.io/record: node}}\ndata: {}")
                .create();
        Runnable readWithNodeRecord = () -> {
            group.readAll();
            group.api().configMap("shop", "node-w1");
        };
        readWithNodeRecord.run();
        client.resource(record).delete();

        assertThatThrownBy(() -> group.api().update((ConfigMap) record)).isInstanceOf(ApiException.class);

        assertThat(group.requests(readWithNodeRecord)).isEqualTo(1);
    }

    @Test
    void after_a_pod_deletion_its_node_is_read_again() {
        group.readAll();
        group.nanoTime.set(7);

        group.api().deletePod("shop", "db-0", "u1", null, OptionalLong.of(30));

        assertThat(group.api().liveReadsSince()).isEqualTo(7);
        assertThat(group.requests(() -> group.api().node("w1"))).isEqualTo(1);
    }

    @Test
    void a_cached_pass_sees_its_own_write_until_the_informer_has_a_newer_version() {
        group.informers.sync(client);
        group.writeEpoch("2");
        group.cache.endLive(false);
        assertThat(group.epoch()).isEqualTo("2");

        group.informers.sync(client);
        assertThat(group.epoch()).isEqualTo("2");

        group.writeEpochElsewhere("3");
        group.informers.sync(client);
        assertThat(group.epoch()).isEqualTo("3");
    }

    @Test
    void a_created_fence_is_listed_before_the_informer_has_it() {
        group.cache.beginLiveAfterEvent();

        group.api().create(CacheFixture.fence());

        assertThat(group.api().nodeFences()).hasSize(1);
    }
}
