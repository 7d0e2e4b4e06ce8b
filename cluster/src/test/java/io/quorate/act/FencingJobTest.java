package io.quorate.act;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.NodeFenceStatus;
import io.quorate.core.fence.FenceState.Answer;
import io.quorate.core.fence.FenceState.Attempt;
import io.quorate.core.fence.FenceState.Result;
import io.quorate.fixture.Manifests;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FencingJobTest {

    private static final Attempt FIRST = new Attempt("power", 1, Instant.EPOCH, Optional.empty(), Result.Running, "",
            List.of(), Duration.ZERO);

    private final Set<String> silent = new TreeSet<>();
    private final FencesInMemory api = new FencesInMemory();
    private final FencingJob jobs = new FencingJob(api, "quorate-system", () -> silent);
    private final NodeFence fence = Manifests.read("{metadata: {name: w1.a, uid: u}, spec: {node: w1, bootID: b1}}",
            NodeFence.class);
    private final FencingMethod method = Manifests.read(
            "{metadata: {name: power}, spec: {type: Job, job: {podTemplate: power}}}", FencingMethod.class);

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"{} | WAITING", "{active: 1, ready: 0} | WAITING",
            "{active: 1, ready: 1} | RUNNING", "{ready: 0, succeeded: 1} | RUNNING",
            "{conditions: [{type: Complete, status: 'True'}]} | SUCCEEDED",
            "{failed: 1, conditions: [{type: Failed, status: 'True', message: no}]} | FAILED"}, quoteCharacter = '`')
    void a_job_has_begun_once_a_container_of_it_has_run(String status, Answer.Kind answer) {
        jobs.begin(fence, method, FIRST, Optional.empty(), Duration.ofSeconds(30));
        api.jobs.values().forEach(j -> j.setStatus(Manifests.read("{status: " + status + "}", Job.class).getStatus()));

        assertThat(jobs.answer(fence, method, FIRST).kind()).isEqualTo(answer);
    }

    /**
     * The Job's counters are all zero while its pod runs without being ready, and between the two status updates in which the
     * Job controller counts a finished pod. A Job that counts as waiting is deleted if the node returns.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"{phase: Succeeded} | RUNNING", "{phase: Failed} | RUNNING",
            "{phase: Running} | RUNNING",
            "{phase: Pending, initContainerStatuses: [{state: {running: {}}}]} | RUNNING",
            "{phase: Pending, initContainerStatuses: [{state: {terminated: {exitCode: 0}}}]} | RUNNING",
            "{phase: Pending, containerStatuses: [{state: {waiting: {}}, lastState: {terminated: {exitCode: 1}}}]} | RUNNING",
            "{phase: Pending, containerStatuses: [{state: {waiting: {reason: ErrImagePull}}}]} | WAITING"})
    void a_job_whose_counters_are_zero_has_begun_if_its_pod_has(String podStatus, Answer.Kind expected) {
        begin();
        job().setStatus(Manifests.read("{status: {ready: 0}}", Job.class).getStatus());
        pod("{nodeName: w4}", podStatus);

        assertThat(answer()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "{conditions: [{type: PodScheduled, reason: Unschedulable, message: untolerated taint}]} | untolerated taint",
            "{containerStatuses: [{state: {waiting: {reason: ErrImagePull, message: not found}}}]} | ErrImagePull: not found"})
    void an_attempt_whose_pod_never_started_says_why_even_after_the_deadline(String podStatus, String cause) {
        begin();
        pod("{}", podStatus);
        var waiting = jobs.answer(fence, method, FIRST).message();
        fence.setStatus(Manifests.read("{conditions: [{type: Succeeded, message: 'Fencing: " + waiting + "'}]}",
                NodeFenceStatus.class));
        api.pods.clear();
        job().setStatus(
                Manifests.read("{status: {conditions: [{type: Failed, status: 'True', message: deadline}]}}", Job.class)
                        .getStatus());

        assertThat(waiting).endsWith(cause);
        assertThat(jobs.answer(fence, method, FIRST).message()).endsWith("deadline; its pod has not started: " + cause);
    }

    /** Its success would be taken for that of the other machine, which runs on. */
    @Test
    void a_job_that_happens_to_have_the_name_and_was_made_for_another_fence_proves_nothing() {
        jobs.begin(fence, method, FIRST, Optional.empty(), Duration.ofSeconds(30));
        api.jobs.values().forEach(j -> {
            j.setStatus(Manifests.read("{status: {conditions: [{type: Complete, status: 'True'}]}}", Job.class)
                    .getStatus());
            j.getMetadata().getOwnerReferences().getFirst().setUid("another");
        });

        assertThat(jobs.answer(fence, method, FIRST).kind()).isEqualTo(Answer.Kind.FAILED);
    }

    /** Kubernetes goes on calling it Ready for some 40 s, and would place the pod there. */
    @Test
    void it_begins_neither_on_its_node_nor_on_another_that_is_silent() {
        silent.addAll(Set.of("w1", "w4"));
        begin();

        assertThat(job().getSpec().getTemplate().getSpec().getAffinity().getNodeAffinity()
                .getRequiredDuringSchedulingIgnoredDuringExecution().getNodeSelectorTerms()).singleElement()
                .extracting(t -> t.getMatchFields().stream().flatMap(f -> f.getValues().stream()).toList())
                .isEqualTo(List.of("w1", "w4"));
    }

    @Test
    void it_is_begun_elsewhere_once_the_node_where_it_waits_is_silent() {
        begin();
        bound("w4");
        assertThat(answer()).isEqualTo(Answer.Kind.WAITING);

        silent.add("w4");
        assertThat(answer()).isEqualTo(Answer.Kind.NONE);
        begin();
        assertThat(job().getMetadata().getAnnotations()).containsValue("w4");
        assertThat(answer()).isEqualTo(Answer.Kind.WAITING);
    }

    @Test
    void it_is_begun_anew_once_it_was_kept_off_a_node_that_answers_and_has_no_place() {
        silent.add("w4");
        begin();
        assertThat(answer()).isEqualTo(Answer.Kind.WAITING);

        silent.clear();
        assertThat(answer()).isEqualTo(Answer.Kind.WAITING);
        pod("{}", "{conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable}]}");
        assertThat(answer()).isEqualTo(Answer.Kind.NONE);
        bound("w5");
        assertThat(answer()).isEqualTo(Answer.Kind.WAITING);
    }

    /** The node where it runs is drained. */
    @ParameterizedTest
    @CsvSource({"Never, true", "OnFailure, false"})
    void an_eviction_is_no_failure_where_the_api_server_lets_that_be_said(String policy, boolean said) {
        api.template.orElseThrow().getTemplate().getSpec().setRestartPolicy(policy);
        begin();
        assertThat(job().getSpec().getPodFailurePolicy() != null).isEqualTo(said);
    }

    /** Another operator has begun it meanwhile. */
    @Test
    void what_has_its_place_is_not_begun_again() {
        begin();
        var first = job();
        begin();
        assertThat(api.withdrawn).isEmpty();
        bound("w4");
        silent.add("w4");
        begin();
        assertThat(api.withdrawn).containsExactly(first);
    }

    private void begin() { jobs.begin(fence, method, FIRST, Optional.empty(), Duration.ofSeconds(30)); }

    private Answer.Kind answer() { return jobs.answer(fence, method, FIRST).kind(); }

    /** Each has a uid, as an API server would give it. */
    private Job job() {
        var job = api.jobs.values().iterator().next();
        if (job.getMetadata().getUid() == null) {
            job.getMetadata().setUid("job " + api.withdrawn.size());
        }
        return job;
    }

    private void bound(String node) { pod("{nodeName: " + node + "}", "{}"); }

    private void pod(String spec, String status) {
        api.pods.add(Manifests.read("""
                metadata: {labels: {batch.kubernetes.io/job-name: %s}, ownerReferences: [{uid: %s}]}
                spec: %s
                status: %s
                """.formatted(job().getMetadata().getName(), job().getMetadata().getUid(), spec, status), Pod.class));
    }
}
