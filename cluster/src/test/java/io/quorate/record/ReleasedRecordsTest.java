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
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that the records of released versions are read completely and written back identically. Those versions parse records
 * strictly, and they read what this version wrote after a rollback.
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
    void a_group_record_is_read_completely_and_written_identically(Path situation) {
        var records = new GroupRecords(new KubernetesApi(client, "quorate-system"), Clock.systemUTC());
        assertThat(records(situation, "group")).isNotEmpty().allSatisfy(released -> {
            var group = new ResourceGroup();
            group.getMetadata().setNamespace(released.getMetadata().getNamespace());
            group.getMetadata().setName(released.getData().get("group"));
            group.getMetadata().setUid(released.getData().get("groupUID"));
            client.resource(released).create();

            var read = records.read(group);

            assertThat(read.value()).isInstanceOfSatisfying(Recorded.Present.class, present -> {
                // A change of voters starts a new epoch on the same node, so it has no release reason.
                assertThat(present.record().history()).filteredOn(d -> !d.from().isEmpty())
                        .filteredOn(d -> !d.reason().equals("VotersChanged")).allSatisfy(
                                d -> assertThat(d.left()).as("release reason " + d.reason()).isPresent());
                records.write(group, read.version(), present.record(), false);
            });
            assertUnchanged(released);
        });
    }

    @ParameterizedTest
    @MethodSource("situations")
    void a_node_record_is_read_completely_and_written_identically(Path situation) {
        assertThat(records(situation, "node")).isNotEmpty().allSatisfy(released -> {
            var records = new NodeRecords(new KubernetesApi(client, "quorate-system"),
                    released.getMetadata().getNamespace());
            client.resource(released).create();

            var read = records.read(released.getData().get("node"));

            records.write(read.version(), read.value().orElseThrow());
            assertUnchanged(released);
        });
    }

    @Test
    void the_cluster_record_is_unchanged_when_the_nodes_are_unchanged() {
        var released = situations().stream().flatMap(s -> records(s, "cluster").stream()).findFirst().orElseThrow();
        client.resource(released).create();
        var members = ReleasedSamples.tree(released.getData().get("members"));
        var down = new TreeSet<String>();
        members.get("down").forEach(n -> down.add(n.asText()));
        var nodes = new TreeSet<>(down);
        for (int i = 0; nodes.size() < members.get("count").asInt(); i++) {
            nodes.add("other-" + i);
        }

        new ClusterRecords(new KubernetesApi(client, "quorate-system"), released.getMetadata().getNamespace(),
                Clock.systemUTC()).write(nodes, down);

        assertUnchanged(released);
    }

    private void assertUnchanged(ConfigMap released) {
        var stored = client.resource(released).get();
        assertThat(stored.getData()).isEqualTo(released.getData());
        assertThat(annotations(stored)).isEqualTo(annotations(released));
        assertThat(stored.getMetadata()).returns(released.getMetadata().getLabels(), m -> m.getLabels())
                .returns(released.getMetadata().getFinalizers(), m -> m.getFinalizers())
                .returns(released.getMetadata().getOwnerReferences(), m -> m.getOwnerReferences());
    }

    /** Leaves out {@code quorate.io/rebuilt}, which only the write that rebuilds a record sets. */
    private static Map<String, String> annotations(ConfigMap record) {
        var annotations = new TreeMap<>(record.getMetadata().getAnnotations());
        annotations.remove("quorate.io/rebuilt");
        return annotations;
    }
}
