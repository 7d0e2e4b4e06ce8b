package io.quorate.port.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.api.Test;

class CompactObjectsTest {

    private static final String POD = """
            {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "db-0", "labels": {"app": "db"}},
             "spec": {"fromNewerKubernetes": 1, "unset": null, "containers": [{"name": "db", "resources": {"limits": {"memory": "1Gi"}}}]}}""";

    private final KubernetesSerialization compact = new KubernetesSerialization(
            new ObjectMapper().registerModule(CompactObjects.module()),
            false);

    @Test
    void two_objects_share_their_strings_and_empty_maps() {
        var one = CompactObjects.freeze(compact.unmarshal(POD, Pod.class)).getMetadata();
        var other = CompactObjects.freeze(compact.unmarshal(POD, Pod.class)).getMetadata();

        assertThat(one.getName()).isSameAs(other.getName());
        assertThat(one.getLabels().get("app")).isSameAs(other.getLabels().get("app"));
        assertThat(one.getAdditionalProperties()).isSameAs(other.getAdditionalProperties());
        assertThat(one.getFinalizers()).isSameAs(other.getFinalizers());
    }

    @Test
    void an_object_keeps_its_content_and_its_unknown_fields() {
        var pod = CompactObjects.freeze(compact.unmarshal(POD, Pod.class));

        assertThat(pod).isEqualTo(new KubernetesSerialization().unmarshal(POD, Pod.class));
        assertThat(compact.asJson(pod)).contains("\"fromNewerKubernetes\":1");
    }
}
