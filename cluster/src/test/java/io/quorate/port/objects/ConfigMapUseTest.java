package io.quorate.port.objects;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigMapUseTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            volumes: [{configMap: {name: settings%s}}]                                                  |
            volumes: [{configMap: {name: settings, items: [{key: port}]%s}}]                            | port
            volumes: [{projected: {sources: [{configMap: {name: settings, items: [{key: port}]%s}}]}}]  | port
            containers: [{envFrom: [{configMapRef: {name: settings%s}}]}]                               |
            containers: [{env: [{valueFrom: {configMapKeyRef: {name: settings, key: port%s}}}]}]        | port
            initContainers: [{env: [{valueFrom: {configMapKeyRef: {name: settings, key: port%s}}}]}]    | port
            """)
    void each_reference_counts_unless_it_is_optional(String spec, String key) {
        assertThat(uses(spec.formatted("")))
                .containsExactly(new ConfigMapUse("settings", key == null ? List.of() : List.of(key)));
        assertThat(uses(spec.formatted(", optional: true"))).isEmpty();
    }

    /** The API server serves {@code projected: {}} in this form. */
    @Test
    void a_projected_volume_may_have_no_sources() {
        assertThat(uses("volumes: [{projected: {sources: null}}]")).isEmpty();
    }

    private static List<ConfigMapUse> uses(String spec) {
        return ConfigMapUse.of(new KubernetesSerialization().unmarshal(spec, PodSpec.class)).toList();
    }
}
