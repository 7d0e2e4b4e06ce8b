package io.quorate.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.quorate.fixture.Manifests;
import io.quorate.port.client.KubernetesApi;
import io.quorate.record.ClusterRecords;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

@EnableKubernetesMockClient(crud = true, https = false)
class MembershipTest {

    private static final String NAMESPACE = "quorate-system";

    private KubernetesClient client;

    /** An informer delivers its first events before its cache can be listed, and an idle cluster sends no further one. */
    @Test
    void the_cluster_record_is_written_although_the_cache_was_empty_at_the_only_event() {
        var records = new ClusterRecords(new KubernetesApi(client, NAMESPACE), NAMESPACE, Clock.systemUTC());
        var node = Manifests.read("{metadata: {name: w1}, spec: {}}", Node.class);
        var synced = new AtomicBoolean();
        try (var timer = Executors.newSingleThreadScheduledExecutor()) {
            new Membership(records, timer, () -> synced.getAndSet(true) ? List.of(node) : List.<Node>of(), () -> {
            }).changed();

            var record = Awaitility.await().atMost(Duration.ofMinutes(1)).until(
                    () -> client.configMaps().inNamespace(NAMESPACE).withName(ClusterRecords.NAME).get(),
                    Objects::nonNull);

            assertThat(record.getData().get("members")).contains("\"count\":1");
        }
    }
}
