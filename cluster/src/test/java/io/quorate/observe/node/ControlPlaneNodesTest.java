package io.quorate.observe.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ControlPlaneNodesTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource({"a managed control plane, v1.37.2, worker, 3, 0", "one kubeadm node, v1.37.2, control-plane, 1, 1",
            "two kubeadm nodes, v1.37.2, control-plane, 2, 2", "three kubeadm nodes, v1.37.2, control-plane, 3, 0",
            "one k3s server with SQLite, v1.37.2+k3s1, control-plane, 1, 1",
            "two k3s servers with an external database, v1.37.2+k3s1, control-plane, 2, 0",
            "two etcd nodes of RKE2, v1.37.2+rke2r1, etcd, 2, 2"})
    void a_node_is_vital_if_the_others_cannot_replace_it(String cluster, String version, String role, int size,
            int vital) {
        List<Node> members = IntStream.range(0, size)
                .mapToObj(i -> new NodeBuilder().withNewMetadata().withName("n" + i)
                        .addToLabels("node-role.kubernetes.io/" + role, "true").endMetadata().withNewStatus()
                        .withNewNodeInfo()
                        .withKubeletVersion(version).endNodeInfo().endStatus().build())
                .filter(ControlPlaneNodes::isMember).toList();

        assertThat(ControlPlaneNodes.vital(members)).as(cluster).hasSize(vital);
    }
}
