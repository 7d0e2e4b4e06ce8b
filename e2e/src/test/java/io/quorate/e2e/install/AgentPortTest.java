package io.quorate.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.fixture.Cluster;
import io.quorate.e2e.fixture.HelmChart;
import io.quorate.e2e.fixture.OnOwnCluster;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.Sharded;
import org.junit.jupiter.api.Test;

/** OpenShift opens only the ports 9000 to 9999 between nodes, but running agents must keep their port. */
@OnOwnCluster
@Sharded
class AgentPortTest {

    /** Helm ignores {@code --api-versions} when it queries a cluster, so the cluster must serve the API. */
    private static final String OPENSHIFT_API = """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: securitycontextconstraints.security.openshift.io}
            spec:
              group: security.openshift.io
              scope: Cluster
              names: {plural: securitycontextconstraints, kind: SecurityContextConstraints}
              versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
            """;

    @Test
    void only_agents_that_are_new_on_openshift_get_another_port(Scene scene) {
        var plane = scene.plane();
        assertThat(portAfterUpgrade(plane, "agent.enabled=true,agent.operatorURL=https://127.0.0.1:8443"))
                .isEqualTo("7412");

        plane.client().resource(Serialization.unmarshal(OPENSHIFT_API, CustomResourceDefinition.class)).create();
        plane.kubectl("wait", "--for=condition=Established", "crd/securitycontextconstraints.security.openshift.io");
        assertThat(portAfterUpgrade(plane, "agent.port=0")).as("installed agents").isEqualTo("7412");

        plane.kubectl("-n", Cluster.INSTALLED, "delete", "daemonset", "quorate-agent");
        assertThat(portAfterUpgrade(plane, "agent.port=0")).as("new agents").isEqualTo("9412");
        assertThat(portAfterUpgrade(plane, "agent.port=0")).as("their upgrade").isEqualTo("9412");
        assertThat(portAfterUpgrade(plane, "agent.port=7000")).isEqualTo("7000");
        assertThat(HelmChart.template(plane, "--api-versions=security.openshift.io/v1"))
                .as("without access to the cluster, agents may be installed").contains("\"7412\"")
                .doesNotContain("9412");
    }

    private static String portAfterUpgrade(ControlPlane plane, String values) {
        plane.helm("upgrade", "quorate", HelmChart.DIRECTORY, "--namespace", Cluster.INSTALLED, "--reuse-values",
                "--no-hooks", "--set", values);
        return plane.kubectl("-n", Cluster.INSTALLED, "get", "daemonset", "quorate-agent", "-o",
                "jsonpath={.spec.template.spec.containers[0].env[?(@.name=='QUORATE_PORT')].value}").strip();
    }
}
