package io.quorate.admission;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.zjsonpatch.JsonPatch;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VotesPatchTest {

    private static final YAMLMapper YAML = YAMLMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();
    private static final String VOLUME = "{name: quorate-votes, csi: {driver: quorate.io}}";
    private static final String MOUNT = "{name: quorate-votes, mountPath: /run/quorate, readOnly: true}";

    private static JsonNode read(String text) throws IOException {
        return YAML.readTree(text.replace("VOLUME", VOLUME).replace("MOUNT", MOUNT));
    }

    private static JsonNode patched(JsonNode pod) throws IOException {
        var patch = JsonNodeFactory.instance.arrayNode();
        VotesPatch.addTo(patch, YAML.treeToValue(pod, NewPod.class).spec());
        return JsonPatch.apply(patch, pod);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {containers: [{name: a}]} | {volumes: [VOLUME], containers: [{name: a, volumeMounts: [MOUNT]}]}
            {volumes: [{name: data}], containers: [{name: a, volumeMounts: [{name: data}]}, {name: b}]} | \
              {volumes: [{name: data}, VOLUME], containers: [{name: a, volumeMounts: [{name: data}, MOUNT]}, {name: b, volumeMounts: [MOUNT]}]}
            """)
    void every_container_of_a_new_pod_mounts_the_agent_volume(String spec, String expected) throws IOException {
        var once = patched(read("{spec: " + spec + "}"));

        assertThat(once.at("/spec")).isEqualTo(read(expected));
        assertThat(patched(once)).as("the patch is idempotent").isEqualTo(once);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nodeName: worker-1", "runtimeClassName: kata", "os: {name: windows}",
            "nodeSelector: {kubernetes.io/os: windows}"})
    void pod_that_the_agent_cannot_self_fence_gets_no_volume(String field) throws IOException {
        var pod = read("{spec: {containers: [{name: a}], " + field + "}}");

        assertThat(patched(pod)).isEqualTo(pod);
    }
}
