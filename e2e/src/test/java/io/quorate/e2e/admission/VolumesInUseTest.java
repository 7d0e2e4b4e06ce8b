package io.quorate.e2e.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.quorate.e2e.cluster.AdmissionPolicies;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.fixture.Cluster;
import io.quorate.e2e.fixture.HelmChart;
import io.quorate.e2e.fixture.OnOwnCluster;
import io.quorate.port.client.KubernetesApi;
import io.quorate.port.objects.CsiVolume;
import io.quorate.port.objects.VolumesInUse;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Changes a Node's status with the operator's permissions. */
@OnOwnCluster
class VolumesInUseTest {

    private static final String NODE = "lost";
    private static final String OTHER = "kubernetes.io/csi/disk^other";
    private static final List<String> FORBIDDEN = List.of("status: {volumesInUse: [new]}",
            "status: {volumesAttached: [{name: new, devicePath: ''}]}", "status: {conditions: null}",
            "status: {conditions: [{type: Ready, status: 'False'}]}", "status: {nodeInfo: {bootID: new}}",
            "metadata: {labels: {pool: new}}", "metadata: {labels: null}", "metadata: {finalizers: [example.com/new]}");

    @Test
    void the_operator_can_release_volumes_concurrently_and_change_nothing_else(ControlPlane plane) {
        plane.helm("upgrade", "quorate", HelmChart.DIRECTORY, "--namespace", Cluster.INSTALLED, "--reuse-values",
                "--set",
                "agent.enabled=true,agent.operatorURL=https://127.0.0.1:1");
        AdmissionPolicies.awaitEnforced(plane.client());
        var handles = IntStream.range(0, 16).mapToObj(Integer::toString).toList();
        plane.client()
                .resource(new NodeBuilder().withNewMetadata().withName(NODE).addToLabels("pool", "db").endMetadata()
                        .withNewStatus().addToCapacity("cpu", new Quantity("2")).addNewCondition().withType("Ready")
                        .withStatus("True").endCondition()
                        .withVolumesInUse(handles.stream().map("kubernetes.io/csi/disk^"::concat).toList())
                        .addToVolumesInUse(OTHER).endStatus().build())
                .create();

        try (var client = plane.clientFor(plane.serviceAccountKubeconfig(Cluster.INSTALLED, "quorate"))) {
            var api = new KubernetesApi(client, Cluster.INSTALLED);
            try (var groups = Executors.newVirtualThreadPerTaskExecutor()) {
                handles.forEach(handle -> groups.execute(() -> release(api, handle)));
            }
            assertThat(api.volumesInUse(NODE)).containsExactly(OTHER);
            release(api, "other");
            assertThat(api.volumesInUse(NODE)).isEmpty();

            var status = client.resource(plane.client().nodes().withName(NODE).get()).subresource("status");
            assertThat(FORBIDDEN).allSatisfy(
                    patch -> assertThatThrownBy(() -> status.patch(PatchContext.of(PatchType.JSON_MERGE), patch))
                            .hasMessageContaining("the Quorate operator may"));
        }
    }

    private static void release(KubernetesApi api, String handle) {
        VolumesInUse.release(api, NODE, List.of(new CsiVolume("disk", handle)));
    }
}
