package io.quorate.port.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestMeterTest {

    @ParameterizedTest
    @CsvSource({"/api/v1/nodes, nodes", "/api/v1/nodes/w1, nodes", "/api/v1/namespaces/shop, namespaces",
            "/api/v1/namespaces/shop/pods/db-0/status, pods",
            "/apis/quorate.io/v1alpha1/namespaces/shop/resourcegroups/db, resourcegroups",
            "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases, leases",
            "/apis/self-node-remediation.medik8s.io/v1alpha1, other", "/version, other"})
    void requests_are_labelled_with_the_resource_and_not_the_object_name(String path, String resource) {
        assertThat(RequestMeter.resource(path)).isEqualTo(resource);
    }
}
