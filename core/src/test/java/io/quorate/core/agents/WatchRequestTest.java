package io.quorate.core.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Given;
import io.quorate.core.state.Recorded;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WatchRequestTest {

    private static final String GROUP = "group: {nodes: [n1, n2, n3]}\n";
    private static final String POD = "pods: {db-0: \"gated, held\"}\nagents: [awaited]\n";
    private static final String RECORD = "record: {epoch: 1, claim: held n1, instances: [db-0 on n1]}\n";
    private static final String SHARED = "shared: {db-0: volume data has the access mode ReadWriteMany}\n";

    private static WatchRequest request(String given) {
        var state = Given.of(given);
        return WatchRequest.of(state, ((Recorded.Present) state.recorded()).record());
    }

    @Test
    void only_a_shared_volume_needs_the_watchdog() {
        assertThat(request(GROUP + RECORD + POD + SHARED).needed()).contains(true);
        assertThat(request(GROUP + RECORD + POD).needed()).contains(false);
    }

    @Test
    void the_need_is_unknown_without_a_pod_or_a_bound_claim() {
        assertThat(request(GROUP + RECORD).needed()).isEmpty();
        assertThat(request(GROUP + RECORD + POD + "unbound: [db-0]").needed()).isEmpty();
    }

    @Test
    void a_group_that_names_its_evidence_risks_no_reset() {
        assertThat(request("group: {nodes: [n1, n2, n3], accepts: [SelfFenced]}\n" + RECORD + POD + SHARED).needed())
                .contains(false);
    }

    @Test
    void a_group_that_could_not_accept_a_seal_anyway_risks_no_reset() {
        assertThat(request(GROUP + RECORD + "pods: {db-0: \"gated, held\"}\n" + SHARED).needed()).as("no agent volume")
                .contains(false);
        assertThat(request(GROUP + RECORD + POD + SHARED + "runtimeClasses: {db-0: kata}").needed()).contains(false);
        assertThat(request(GROUP + POD + SHARED + """
                record: {epoch: 1, claim: held n1, instances: [db-0 on n1], votes: {pods: [db-0], networkPaths: {db-0: NFS}}}
                """).needed()).contains(false);
    }

    @Test
    void a_stopped_pod_is_remembered_after_the_record_has_dropped_it() {
        var earlier = new WatchRequest(Optional.of(true), List.of("gone"));

        assertThat(request(GROUP + RECORD + POD + SHARED).after(earlier).stoppedPods()).containsExactly("gone");
        assertThat(request(GROUP + RECORD + POD).after(earlier).stoppedPods()).as("without a watchdog").isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            db-0 on n1                        | on n1, held, epoch 1, deleted, running           | false
            db-0 on n1                        | on n1, held, epoch 1, deleted, failed by kubelet | true
            db-0 on n1, stopped by NeverBound | gated, held, deleted                             | true
            """)
    void a_pod_has_stopped_once_its_kubelet_or_the_record_says_so(String instance, String pod, boolean stopped) {
        var request = request(GROUP
                + "record: {epoch: 1, claim: held n1, instances: ['%s']}\npods: {db-0: '%s'}".formatted(instance, pod));

        assertThat(request.stoppedPods().contains("db-0")).isEqualTo(stopped);
    }
}
