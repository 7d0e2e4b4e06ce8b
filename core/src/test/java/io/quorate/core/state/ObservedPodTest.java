package io.quorate.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Given;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ObservedPodTest {

    @ParameterizedTest
    @CsvSource({"failed by kubelet, true", "succeeded, true", "failed by others, false", "running, false",
            "ready, false"})
    void a_pod_is_over_once_its_kubelet_says_so_of_all_of_it(String state, boolean over) {
        var pods = Given.of("group: {nodes: [n1, n2]}\npods: {db-0: \"on n1, " + state + "\"}").pods();

        assertThat(pods).singleElement().returns(over, ObservedPod::over);
    }

    @Test
    void a_pod_whose_containers_may_start_again_is_not_over() {
        var pods = Given.of("""
                group: {nodes: [n1, n2]}
                pods: {db-0: {state: "on n1, running", containers: {db: terminated}}}
                """).pods();

        assertThat(pods).singleElement().returns(false, ObservedPod::over);
    }
}
