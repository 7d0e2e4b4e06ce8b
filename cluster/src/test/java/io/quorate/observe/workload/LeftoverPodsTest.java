package io.quorate.observe.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.quorate.fixture.Manifests;
import io.quorate.port.ApiReader;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeftoverPodsTest {

    private final LeftoverPods leftovers = new LeftoverPods();
    private int leaseReads;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kubelet | []                                        | 12:00:30 | true
            kubelet | []                                        | 12:00:29 | false
            kubelet | [{name: db, state: {waiting: {}}}]        | 13:00:00 | true
            kubelet | [{name: db, state: {running: {}}}]        | 13:00:00 | false
            kubelet | [{name: db, state: {terminated: {}}}]     | 11:00:00 | true
            kubectl | []                                        | 13:00:00 | false
            """)
    void a_pod_that_failed_at_noon_has_ended_once_its_kubelet_had_time_to_clean_up(String manager, String containers,
            String renewed, boolean ended) {
        assertThat(hasEnded(manager, containers, renewed)).isEqualTo(ended);
    }

    @Test
    void hundreds_of_pods_on_a_node_cost_one_read() {
        assertThat(IntStream.range(0, 200)).allMatch(_ -> hasEnded("kubelet", "[]", "13:00:00"));
        assertThat(leaseReads).isOne();
    }

    private boolean hasEnded(String manager, String containers, String renewed) {
        var pod = Manifests.read("""
                metadata:
                  name: db
                  managedFields:
                  - {manager: %s, subresource: status, time: '2026-01-01T12:00:00Z', fieldsV1: {'f:status': {'f:phase': {}}}}
                spec: {nodeName: w1, containers: [{name: db}]}
                status: {phase: Failed, containerStatuses: %s}
                """.formatted(manager, containers), Pod.class);
        var api = (ApiReader) Proxy.newProxyInstance(ApiReader.class.getClassLoader(), new Class<?>[]{ApiReader.class},
                (_, _, _) -> {
                    leaseReads++;
                    return Optional
                            .of(Manifests.read("spec: {renewTime: '2026-01-01T" + renewed + ".000000Z'}", Lease.class));
                });
        return leftovers.hasEnded(api, pod,
                PodReading.of(pod, "main", "group", Optional.empty(), Set.of("kubelet"), false, Instant.EPOCH));
    }
}
