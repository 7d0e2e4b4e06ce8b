package io.quorate.observe.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.storage.CSINode;
import io.quorate.core.state.Barrier;
import io.quorate.fixture.Manifests;
import io.quorate.port.ApiReader;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeDriversTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "-", textBlock = """
            csi: {driver: disk.example}          | [{name: disk.example}, {name: inline.example}] | -
            csi: {driver: disk.example}          | [{name: inline.example}]                       | disk.example
            awsElasticBlockStore: {volumeID: v1} | [{name: inline.example}]                       | ebs.csi.aws.com
            nfs: {server: a, path: /}            | null                                           | inline.example
            csi: {driver: disk.example}          | -                                              | -
            """)
    void a_node_needs_the_driver_of_each_volume_but_the_agents(String source, String registered, String missing) {
        var pod = Manifests.read(
                "spec: {volumes: [{name: keys, csi: {driver: inline.example}}, {name: quorate-votes, csi: {driver: quorate.io}}]}",
                Pod.class);
        var volume = Manifests.read("{metadata: {name: data}, spec: {" + source + "}}", PersistentVolume.class);
        var csiNode = Optional.ofNullable(registered)
                .map(drivers -> Manifests.read("spec: {drivers: " + drivers + "}", CSINode.class));
        var api = (ApiReader) Proxy.newProxyInstance(ApiReader.class.getClassLoader(), new Class<?>[]{ApiReader.class},
                (_, _, _) -> csiNode);

        assertThat(
                VolumeDrivers.of(List.of(pod), List.of(volume)).missingOn(api, "w1").map(Barrier::requirement).toList())
                .isEqualTo(missing == null ? List.of() : List.of("runs the CSI driver " + missing));
    }
}
