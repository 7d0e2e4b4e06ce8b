package io.quorate.observe.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.core.state.ObservedPod;
import io.quorate.fixture.ReleasedSamples;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the labels, annotations, finalizer and gate of pods from released versions are read as their record describes them. */
class ReleasedPodsTest {

    static List<Path> situations() { return ReleasedSamples.situations(); }

    @ParameterizedTest
    @MethodSource("situations")
    void an_observed_pod_agrees_with_its_group_record(Path situation) {
        var records = ReleasedSamples.objects(situation, "ConfigMap")
                .filter(m -> m.at("/metadata/labels").path("quorate.io/record").asText().equals("group")).toList();

        assertThat(ReleasedSamples.objects(situation, "Pod")).allSatisfy(pod -> {
            var group = PodReading.group(ReleasedSamples.read(pod, Pod.class)).orElseThrow();
            var record = records.stream().filter(r -> r.at("/data/group").asText().equals(group)).findFirst()
                    .orElseThrow();
            var observed = observe(pod, record);

            var instance = instances(record).filter(i -> i.get("podUID").asText().equals(observed.uid())).findFirst();
            assertThat(observed.gate()).as("is gated").isEqualTo(instance.isEmpty());
            assertThat(observed.heldNow()).as("is held under this record").isEqualTo(record.at("/metadata/uid")
                    .equals(pod.at("/metadata/annotations").path("quorate.io/record-uid")));
            instance.ifPresent(i -> assertThat(observed).returns(true, p -> p.held())
                    .returns(i.get("resource").asText(), p -> p.resource())
                    .returns(i.get("epoch").asLong(), p -> p.epoch().orElse(0)));
        });
    }

    private static ObservedPod observe(JsonNode pod, JsonNode record) {
        var read = ReleasedSamples.read(pod, Pod.class);
        return PodReading.of(read, PodReading.resource(read), record.at("/data/groupUID").asText(),
                Optional.of(record.at("/metadata/uid").asText()), Set.of("kubelet"), false, Instant.EPOCH);
    }

    private static Stream<JsonNode> instances(JsonNode record) {
        return ReleasedSamples.tree(record.at("/data/instances").asText()).valueStream();
    }
}
