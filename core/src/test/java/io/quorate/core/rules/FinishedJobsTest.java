package io.quorate.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Given;
import io.quorate.core.owners.Situation;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Workload;
import io.quorate.core.step.Step;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FinishedJobsTest {

    @ParameterizedTest
    @CsvSource({"Job, succeeded, db", "Job, failed by kubelet,", "StatefulSet, succeeded,"})
    void success_of_a_job_is_recorded_together_with_the_stop_of_its_pod(String kind, String end, String finished) {
        var s = Situation.of(Given.of("""
                group: {nodes: [n1, n2, n3]}
                record: {epoch: 1, claim: held n1, instances: [db-0 on n1], workloads: {main: %s db}}
                pods: {db-0: "on n1, held, epoch 1, deleted, %s"}
                """.formatted(kind, end)));

        assertThat(RecordUpdate.steps(s)).isEqualTo(RecordUpdate.settled(s)).singleElement()
                .isInstanceOfSatisfying(Step.WriteRecord.class, w -> {
                    assertThat(w.next().unsettled()).isEmpty();
                    assertThat(w.next().finished().get("main")).isEqualTo(finished);
                });
    }

    /**
     * A pod may exit successfully although its Job failed at a deadline. An earlier operator version may also have seen
     * the pod end without recording the Job as finished.
     */
    @ParameterizedTest
    @CsvSource({"failed: DeadlineExceeded, {main: db},", "done: Complete, {}, db", "done: waits for its next run, {},"})
    void status_of_the_job_takes_precedence(String workload, String before, String finished) {
        var s = Situation.of(Given.of("""
                group: {nodes: [n1, n2, n3]}
                workload: "%s"
                record: {epoch: 1, claim: held n1, workloads: {main: Job db}, finished: %s}
                """.formatted(workload, before)));

        assertThat(FinishedJobs.update(s, s.record()).finished().get("main")).isEqualTo(finished);
    }

    @Test
    void new_pod_clears_the_finished_mark() {
        assertThat(GroupRecord.EMPTY.withFinished(Map.of("main", "db")).madeBy("main", new Workload.Valid("Job", "db"))
                .finished()).isEmpty();
    }
}
