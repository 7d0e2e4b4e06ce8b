package io.quorate.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.core.state.Recorded;
import io.quorate.fixture.ReleasedSamples;
import io.quorate.port.client.KubernetesApi;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Records that released versions have written. What is written of them today is the same to the letter: those versions read
 * it after a rollback, and they are strict.
 */
@EnableKubernetesMockClient(crud = true, https = false)
class ReleasedRecordsTest {

    KubernetesClient client;

    static List<Path> situations() { return ReleasedSamples.situations(); }

    private static List<ConfigMap> records(Path situation, String kind) {
        return ReleasedSamples.objects(situation, "ConfigMap").map(m -> ReleasedSamples.read(m, ConfigMap.class))
                .filter(m -> kind.equals(m.getMetadata().getLabels().get("quorate.io/record"))).toList();
    }

    @ParameterizedTest
    @MethodSource("situations")
    void a_group_record_is_read_whole_and_written_as_it_was(Path situation) {
        var records = new GroupRecords(new KubernetesApi(client, "quorate-system"), Clock.systemUTC());
        assertThat(records(situation, "group")).isNotEmpty().allSatisfy(before -> {
            var group = new ResourceGroup();
            group.getMetadata().setNamespace(before.getMetadata().getNamespace());
            group.getMetadata().setName(before.getData().get("group"));
            group.getMetadata().setUid(before.getData().get("groupUID"));
            client.resource(before).create();

            var read = records.read(group);

            assertThat(read.value()).isInstanceOfSatisfying(Recorded.Present.class, present -> {
                assertThat(present.record().history()).filteredOn(d -> !d.from().isEmpty()).allSatisfy(
                        d -> assertThat(d.left()).as("what follows from " + d.reason()).isPresent());
                records.write(group, read.version(), present.record(), false);
            });
            assertSame(before);
        });
    }

    @ParameterizedTest
    @MethodSource("situations")
    void a_node_record_is_read_whole_and_written_as_it_was(Path situation) {
        assertThat(records(situation, "node")).isNotEmpty().allSatisfy(before -> {
            var records = new NodeRecords(new KubernetesApi(client, "quorate-system"),
                    before.getMetadata().getNamespace());
            client.resource(before).create();

            var read = records.read(before.getData().get("node"));

            records.write(read.version(), read.value().orElseThrow());
            assertSame(before);
        });
    }

    @Test
    void the_cluster_record_goes_on_where_it_was() {
        var before = situations().stream().flatMap(s -> records(s, "cluster").stream()).findFirst().orElseThrow();
        client.resource(before).create();
        var members = ReleasedSamples.tree(before.getData().get("members"));
        var down = new TreeSet<String>();
        members.get("down").forEach(n -> down.add(n.asText()));
        var nodes = new TreeSet<>(down);
        for (int i = 0; nodes.size() < members.get("count").asInt(); i++) {
            nodes.add("other-" + i);
        }

        new ClusterRecords(new KubernetesApi(client, "quorate-system"), before.getMetadata().getNamespace(),
                Clock.systemUTC()).write(nodes, down);

        assertSame(before);
    }

    private void assertSame(ConfigMap before) {
        var after = client.resource(before).get();
        assertThat(after.getData()).isEqualTo(before.getData());
        assertThat(after.getMetadata()).returns(before.getMetadata().getLabels(), m -> m.getLabels())
                .returns(before.getMetadata().getFinalizers(), m -> m.getFinalizers())
                .returns(before.getMetadata().getOwnerReferences(), m -> m.getOwnerReferences());
    }
}
