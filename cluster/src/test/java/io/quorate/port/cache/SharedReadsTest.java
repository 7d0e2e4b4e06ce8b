package io.quorate.port.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@EnableKubernetesMockClient(crud = true, https = false)
class SharedReadsTest {

    KubernetesClient client;
    KubernetesMockServer server;

    private CacheFixture group;

    @BeforeEach
    void create_cluster() {
        group = new CacheFixture(client, server);
    }

    @Test
    void an_object_has_changed_if_the_informer_has_a_newer_version_or_none() {
        var record = group.api().configMap("shop", "record").orElseThrow();
        assertThat(group.shared.hasChanged(record)).as("the informer lacks it").isTrue();

        group.informers.sync(client);
        assertThat(group.shared.hasChanged(record)).isFalse();

        group.writeEpochElsewhere("2");
        group.informers.sync(client);
        assertThat(group.shared.hasChanged(record)).isTrue();
    }
}
