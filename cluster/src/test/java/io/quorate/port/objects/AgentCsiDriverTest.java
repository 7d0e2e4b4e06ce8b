package io.quorate.port.objects;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodBuilder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentCsiDriverTest {

    @ParameterizedTest
    @CsvSource({"quorate.io, quorate-votes, true", "quorate.io, data, false", "example.com, quorate-votes, false"})
    void a_cached_pod_waits_for_the_agent_only_if_it_mounts_the_agents_volume(String driver, String mount,
            boolean waits) {
        var pod = new PodBuilder().withNewMetadata().endMetadata().withNewSpec().addNewVolume()
                .withName("quorate-votes").withNewCsi().withDriver(driver).endCsi()
                .endVolume().addNewContainer().addNewVolumeMount().withName(mount).endVolumeMount().endContainer()
                .endSpec().build();

        assertThat(AgentCsiDriver.mountsAgentVolume(ObjectTrimmer.trim(pod))).isEqualTo(waits);
    }
}
