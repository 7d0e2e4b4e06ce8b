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
    void that_a_job_has_succeeded_is_written_with_the_stop_of_its_pod(String kind, String end, String finished) {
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

    /** Its process may have ended in good order at a deadline. Or an earlier version has seen the end, and noted nothing. */
    @ParameterizedTest
    @CsvSource({"failed: DeadlineExceeded, {main: db},", "done: Complete, {}, db", "done: waits for its next run, {},"})
    void what_a_job_says_itself_counts(String workload, String before, String finished) {
        var s = Situation.of(Given.of("""
                group: {nodes: [n1, n2, n3]}
                workload: "%s"
                record: {epoch: 1, claim: held n1, workloads: {main: Job db}, finished: %s}
                """.formatted(workload, before)));

        assertThat(FinishedJobs.update(s, s.record()).finished().get("main")).isEqualTo(finished);
    }

    @Test
    void with_its_next_pod_the_work_begins_anew() {
        assertThat(GroupRecord.EMPTY.withFinished(Map.of("main", "db")).madeBy("main", new Workload.Valid("Job", "db"))
                .finished()).isEmpty();
    }
}
