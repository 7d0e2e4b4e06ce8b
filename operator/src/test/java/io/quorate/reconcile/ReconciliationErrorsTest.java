package io.quorate.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.quorate.core.step.Step;
import io.quorate.port.ApiException;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** How a reconciliation handles conflicts, and requests that fail. */
@EnableKubernetesMockClient(crud = true, https = false)
class ReconciliationErrorsTest extends ReconciliationFixture {

    @Test
    void a_conflict_on_the_status_leaves_the_reconciliation_unfinished() {
        showReady();
        errors.put("updateStatus", 409);
        assertThat(reconcile().outcome()).isEqualTo(Progress.Outcome.UNFINISHED);
    }

    @Test
    void a_conflict_discards_the_remaining_steps_and_the_reads() {
        pod("db-0");
        pod("db-1");
        informers.sync(client);
        var evaluation = plan();
        while (!(evaluation.plan().steps().getFirst() instanceof Step.HoldPod)) {
            evaluation = nextPlan();
        }
        assertThat(evaluation.plan().steps()).hasSize(2);
        evaluation.api().patchPod("shop", "db-0", """
                [{"op": "add", "path": "/metadata/labels/changed", "value": "true"}]""");
        pod("db-2");

        assertThat(advanceTo(Progress.Stepped.class).applied()).isFalse();

        assertThat(reconciliation.advance()).isInstanceOfSatisfying(Progress.Planned.class,
                planned -> assertThat(planned.evaluation().observation().state().pods()).hasSize(3));
    }

    @Test
    void endless_conflicts_end_the_reconciliation() {
        advanceSeconds(13);
        errors.putAll(Map.of("create", 409, "update", 409));

        assertThat(Stream.generate(loop.begin(group())::advance).limit(100).anyMatch(Progress.Done.class::isInstance))
                .isTrue();
    }

    @Test
    void a_step_is_skipped_and_reported_only_after_three_failures() {
        advanceSeconds(13);
        errors.putAll(Map.of("create", 500, "update", 500));
        for (var i = 0; i < 3; i++) {
            failToReconcile();
        }
        assertThat(reasons()).isEmpty();

        plan();

        assertThat(advanceTo(Progress.Planned.class).skipped().targets()).hasSize(1);
        assertThatExceptionOfType(ApiException.class).isThrownBy(() -> advanceTo(Progress.Done.class));
        assertThat(reasons()).contains("WriteRefused");
    }

    @Test
    void a_rejected_step_is_reported_at_once_and_stays_in_the_status() {
        pod("db-0");
        informers.sync(client);
        errors.put("patchPod", 403);
        failToReconcile();
        assertThat(reasons()).contains("WriteRefused");

        advanceSeconds(20);
        failToReconcile();
        assertThat(reasons()).contains("WriteRefused").doesNotContain("ReconcileFailed");
    }

    @Test
    void an_optional_read_is_replaced_only_after_three_failures_and_is_still_retried() {
        relocated = true;
        errors.put("relocations", 500);
        for (var i = 0; i < 3; i++) {
            assertThatExceptionOfType(ApiException.class).isThrownBy(this::plan);
        }

        assertThat(plan().readError()).isPresent();
        assertThatExceptionOfType(ApiException.class).isThrownBy(reconciliation::advance);
        assertThat(reasons()).as("the status is not postponed").isNotEmpty();
    }

    @Test
    void a_group_that_cannot_be_read_is_overdue_after_20_seconds_until_it_recovers() {
        advanceSeconds(13);
        errors.put("group", 500);
        failToReconcile();
        assertThat(loop.isOverdue(group())).isFalse();

        advanceSeconds(20);
        failToReconcile();
        assertThat(loop.isOverdue(group())).isTrue();
        assertThat(reasons()).contains("ReconcileFailed");

        errors.clear();
        reconcile();
        assertThat(loop.isOverdue(group())).isFalse();
    }

    private void failToReconcile() { assertThatExceptionOfType(ApiException.class).isThrownBy(this::reconcile); }
}
