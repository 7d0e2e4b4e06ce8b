package io.quorate.port.objects;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.fixture.Manifests;
import org.junit.jupiter.api.Test;

class StatusWritersTest {

    /** Any client that creates a pod can use the field manager name kubelet, and send a phase that the API server ignores. */
    @Test
    void only_managers_of_the_status_subresource_count() {
        var pod = Manifests.read("""
                apiVersion: v1
                kind: Pod
                metadata:
                  name: db-0
                  managedFields:
                    - {manager: kubelet, fieldsV1: {"f:status": {"f:phase": {}}}}
                    - {manager: kubelet, subresource: status, fieldsV1: {"f:status": {"f:podIP": {}}}}
                """, Pod.class);

        assertThat(StatusWriters.of(pod)).singleElement().returns(false, StatusWriters::ownsPhase)
                .returns("status", ManagedFieldsEntry::getSubresource);
    }
}
