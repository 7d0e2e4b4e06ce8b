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

/** Pods as released versions left them: labels, annotations, finalizer and gate say today what the record says of them. */
class ReleasedPodsTest {

    static List<Path> situations() { return ReleasedSamples.situations(); }

    @ParameterizedTest
    @MethodSource("situations")
    void a_pod_is_known_as_what_its_record_says(Path situation) {
        var records = ReleasedSamples.objects(situation, "ConfigMap")
                .filter(m -> m.at("/metadata/labels").path("quorate.io/record").asText().equals("group")).toList();

        assertThat(ReleasedSamples.objects(situation, "Pod")).allSatisfy(pod -> {
            var group = PodReading.group(ReleasedSamples.read(pod, Pod.class)).orElseThrow();
            var record = records.stream().filter(r -> r.at("/data/group").asText().equals(group)).findFirst()
                    .orElseThrow();
            var seen = seen(pod, record);

            var instance = instances(record).filter(i -> i.get("podUID").asText().equals(seen.uid())).findFirst();
            assertThat(seen.gate()).as("waits").isEqualTo(instance.isEmpty());
            assertThat(seen.heldNow()).as("under this record").isEqualTo(record.at("/metadata/uid")
                    .equals(pod.at("/metadata/annotations").path("quorate.io/record-uid")));
            instance.ifPresent(i -> assertThat(seen).returns(true, p -> p.held())
                    .returns(i.get("resource").asText(), p -> p.resource())
                    .returns(i.get("epoch").asLong(), p -> p.epoch().orElse(0)));
        });
    }

    private static ObservedPod seen(JsonNode pod, JsonNode record) {
        var read = ReleasedSamples.read(pod, Pod.class);
        return PodReading.of(read, PodReading.resource(read), record.at("/data/groupUID").asText(),
                Optional.of(record.at("/metadata/uid").asText()), Set.of("kubelet"), false, Instant.EPOCH);
    }

    private static Stream<JsonNode> instances(JsonNode record) {
        return ReleasedSamples.tree(record.at("/data/instances").asText()).valueStream();
    }
}
