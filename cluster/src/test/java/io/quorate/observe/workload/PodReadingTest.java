package io.quorate.observe.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EphemeralContainerBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.core.state.ObservedContainer;
import io.quorate.core.state.ObservedContainer.State;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.state.StopProof;
import io.quorate.fixture.Manifests;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PodReadingTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final Optional<String> RECORD = Optional.of("record-uid");
    private static final Set<String> KUBELET = Set.of("kubelet");

    /** Writers of the status in order, {@code manager second}, {@code +phase} where they own the phase. */
    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
            kubelet +phase 10                                         | true
            kubelet 10, kubelet +phase 11                             | true
            garbage-collector +phase 10                               | false
            kubelet 09, garbage-collector +phase 10                   | false
            kubelet 10, garbage-collector +phase 10                   | false
            kubelet 11, garbage-collector +phase 10                   | true
            kubelet +phase 11, garbage-collector +phase 10            | true
            kubelet 11, garbage-collector +phase 10, other +phase 12  | false
            kubelet 11, other 12                                      | false
            kubelet 11                                                | false
            kubelet -, garbage-collector +phase 10                    | false
            kubelet 11, garbage-collector +phase -                    | false
            kubelet 11, garbage-collector +phase 10, other +phase -   | false
            kwok +phase 10                                            | false
            kubelet-2 +phase 10                                       | false
            elsewhere kubelet +phase 10                               | false
            ''                                                        | false
            """)
    void a3_a_phase_counts_only_where_a_kubelet_stands_behind_it(String writers, boolean expected) {
        var pod = pod("{phase: Failed, containerStatuses: [{name: db, state: {terminated: {exitCode: 0}}}]}", writers);

        assertThat(
                PodReading.of(pod, PodReading.resource(pod), "group-uid", RECORD, KUBELET, false, NOW).phaseByKubelet())
                .isEqualTo(expected);
    }

    /** In k3s the garbage collector has the kubelets' name, and changes the phase alone. It calls no pod Succeeded. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            phase: Failed                                                                                     | false
            phase: Failed, conditions: [{type: ContainersReady, status: 'True'}]                              | false
            phase: Failed, conditions: [{type: ContainersReady, status: 'False', reason: ContainersNotReady}] | false
            phase: Failed, conditions: [{type: ContainersReady, status: 'False', reason: PodFailed}]          | true
            phase: Failed, reason: OutOfcpu, message: 'Pod was rejected: Node is out of cpu'                  | true
            phase: Failed, reason: NodeLost, message: 'Node w1 which was running pod db-0 is unresponsive'    | false
            phase: Succeeded                                                                                  | true
            """)
    void of_a_name_that_others_share_a_phase_counts_where_the_status_is_as_kubelets_write_it(String status,
            boolean expected) {
        var pod = pod("{" + status + "}", "k3s +phase 10");

        assertThat(
                PodReading.of(pod, PodReading.resource(pod), "group-uid", RECORD, Set.of("kubelet", "k3s"), false, NOW)
                        .phaseByKubelet())
                .isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            {running: {}}             | containerID: x                                 | RUNNING    | true
            {terminated: {exitCode: 0}} | containerID: x                               | TERMINATED | true
            {waiting: {}}             | containerID: x                                 | WAITING    | true
            {waiting: {}}             | containerID: ''                                | WAITING    | false
            {waiting: {}}             | lastState: {}                                  | WAITING    | false
            {waiting: {}}             | lastState: {terminated: {exitCode: 137}}       | WAITING    | true
            {}                        | containerID: ''                                | WAITING    | false
            {}                        | containerID: x                                 | WAITING    | true
            {running: {}, terminated: {exitCode: 0}} | containerID: x                  | RUNNING    | true
            """)
    void b1_a_container_began_if_its_status_shows_it(String state, String more, State expected, boolean began) {
        var pod = pod("{phase: Failed, containerStatuses: [{name: db, state: " + state + ", " + more + "}]}", "");

        assertThat(read(pod).containers()).containsExactly(new ObservedContainer("db", expected, began));
    }

    @Test
    void a_containers_id_has_no_runtime_prefix() {
        var pod = pod(
                "{phase: Running, containerStatuses: [{name: db, state: {running: {}}, containerID: 'cri-o://4f1c'}]}",
                "");

        assertThat(read(pod).containers()).extracting(ObservedContainer::id).containsExactly("4f1c");
    }

    @Test
    void a3_containers_nobody_reported_are_named_as_such() {
        assertThat(read(pod("{phase: Failed}", "")).containers())
                .containsExactly(new ObservedContainer("db", State.UNREPORTED, false));
    }

    @Test
    void a3_init_and_ephemeral_containers_count() {
        var pod = pod("""
                {phase: Failed,
                 initContainerStatuses: [{name: proxy, containerID: x, state: {running: {}}}],
                 containerStatuses: [{name: db, containerID: x, state: {terminated: {exitCode: 0}}},
                                     {name: stranger, containerID: x, state: {running: {}}}]}""", "");
        pod.getSpec().setInitContainers(List.of(new ContainerBuilder().withName("proxy").build()));
        pod.getSpec().setEphemeralContainers(List.of(new EphemeralContainerBuilder().withName("shell").build()));

        assertThat(read(pod).containers()).containsExactlyInAnyOrder(
                new ObservedContainer("proxy", State.RUNNING, true),
                new ObservedContainer("db", State.TERMINATED, true),
                new ObservedContainer("shell", State.UNREPORTED, false));
    }

    /** A node crashes while somebody has {@code kubectl debug} open in the pod, which is deleted then. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {waiting: {}} | {terminated: {exitCode: 137}} | true
            {running: {}} | {terminated: {exitCode: 137}} | false
            {waiting: {}} | {}                            | false
            """)
    void an_ephemeral_container_that_has_ended_once_has_stopped(String state, String last, boolean stopped) {
        var pod = pod("{phase: Failed, containerStatuses: [{name: db, state: {terminated: {exitCode: 0}}}],"
                + " ephemeralContainerStatuses: [{name: shell, containerID: x, state: " + state + ", lastState: " + last
                + "}]}", "kubelet +phase 10");
        pod.getSpec().setEphemeralContainers(List.of(new EphemeralContainerBuilder().withName("shell").build()));
        pod.getMetadata().setDeletionTimestamp("2026-01-01T00:00:00Z");

        assertThat(StopProof.shows(read(pod))).isEqualTo(stopped);
    }

    @ParameterizedTest(name = "epoch {0} of group {1}")
    @CsvSource(delimiter = '|', nullValues = "none", textBlock = """
            7                   | group-uid | 7
            7                   | other-uid | none
            7                   | none      | none
            none                | group-uid | none
            -7                  | group-uid | none
            0                   | group-uid | none
            seven               | group-uid | none
            ''                  | group-uid | none
            9223372036854775808 | group-uid | none
            """)
    void an_epoch_counts_where_this_group_stamped_it(String epoch, String uid, Long expected) {
        var pod = pod("{phase: Running}", "");
        pod.getMetadata().setAnnotations(new java.util.HashMap<>());
        if (epoch != null) {
            pod.getMetadata().getAnnotations().put("quorate.io/epoch", epoch);
        }
        if (uid != null) {
            pod.getMetadata().getAnnotations().put("quorate.io/group-uid", uid);
        }

        assertThat(read(pod).epoch())
                .isEqualTo(expected == null ? OptionalLong.empty() : OptionalLong.of(expected));
    }

    @Test
    void a_pod_without_annotations_bears_no_epoch() {
        var pod = pod("{phase: Running}", "");
        pod.getMetadata().setAnnotations(null);

        assertThat(read(pod).epoch()).isEmpty();
    }

    @Test
    void requests_of_all_containers_are_summed_and_rounded_up() {
        var pod = Manifests.read("""
                apiVersion: v1
                kind: Pod
                metadata: {name: db-0, uid: u1, resourceVersion: '5'}
                spec:
                  containers:
                  - {name: db, resources: {requests: {cpu: 500m, memory: 1Gi}}}
                  - {name: exporter, resources: {requests: {cpu: 1000100u, memory: 512Mi, example.com/huge: 10E, example.com/licence: '1'}}}
                  - {name: none, resources: {limits: {cpu: '8'}}}
                status: {phase: Pending}
                """, Pod.class);

        assertThat(read(pod).requests())
                .isEqualTo(Map.of("cpu", 1501L, "memory", 1_610_612_736_000L, "example.com/licence", 1000L,
                        "example.com/huge", Long.MAX_VALUE));
    }

    @Test
    void gates_finalizer_deletion_and_node_are_read() {
        var pod = Manifests.read("""
                apiVersion: v1
                kind: Pod
                metadata: {name: db-0, uid: u1, resourceVersion: '5', finalizers: [a, quorate.io/stop-proof],
                  deletionTimestamp: '2026-11-23T12:00:00Z', deletionGracePeriodSeconds: 0}
                spec: {nodeName: '', containers: [{name: db}],
                  schedulingGates: [{name: example.com/a}, {name: quorate.io/quorum}, {name: example.com/b}]}
                status: {conditions: [{type: PodScheduled, status: 'False', reason: SchedulingGated}]}
                """, Pod.class);

        var sight = PodReading.of(pod, PodReading.resource(pod), "group-uid", RECORD, KUBELET, true, NOW);
        assertThat(sight).returns(true, ObservedPod::gate).returns(true, ObservedPod::held)
                .returns(true, ObservedPod::deleted)
                .returns(true, ObservedPod::forced).returns(true, ObservedPod::stale)
                .returns(false, ObservedPod::unschedulable)
                .returns(ObservedPod.Phase.UNKNOWN, ObservedPod::phase);
        assertThat(sight.otherGates()).containsExactly("example.com/a", "example.com/b");
        assertThat(sight.node()).isEmpty();
    }

    @Test
    void a_pod_is_held_now_under_this_record_and_not_under_one_that_was_lost() {
        var pod = pod("{phase: Pending}", "");
        pod.getMetadata().setFinalizers(List.of("quorate.io/stop-proof"));
        assertThat(read(pod)).returns(true, ObservedPod::held).returns(false, ObservedPod::heldNow);

        pod.getMetadata().setAnnotations(Map.of("quorate.io/record-uid", "lost-uid"));
        assertThat(read(pod).heldNow()).isFalse();

        pod.getMetadata().setAnnotations(Map.of("quorate.io/record-uid", "record-uid"));
        assertThat(read(pod).heldNow()).isTrue();
    }

    /** The API server's clock may be far off. */
    @Test
    void the_grace_period_of_a_deletion_is_counted_by_the_operators_clock() {
        var pod = pod("{phase: Running}", "");
        pod.getMetadata().setDeletionTimestamp("2001-01-01T00:00:00Z");
        pod.getMetadata().setDeletionGracePeriodSeconds(30L);

        assertThat(read(pod).deletedAt()).contains(NOW.plusSeconds(30));
    }

    @Test
    void a_pod_is_of_the_resource_that_its_label_names_or_of_main() {
        var pod = pod("{phase: Running}", "");
        assertThat(read(pod).resource()).isEqualTo("main");

        pod.getMetadata().setLabels(Map.of("quorate.io/resource", "db"));

        assertThat(read(pod).resource()).isEqualTo("db");
    }

    @Test
    void a_pod_past_its_gate_is_never_stale() {
        assertThat(PodReading.of(pod("{phase: Running}", ""), "main", "group-uid", RECORD, KUBELET, true, NOW).stale())
                .isFalse();
    }

    @Test
    void an_unschedulable_pod_says_what_the_scheduler_said() {
        var sight = read(pod("{phase: Pending, conditions: [{type: PodScheduled, status: 'False', "
                + "reason: Unschedulable, message: 0/3 nodes}]}", ""));

        assertThat(sight).returns(true, ObservedPod::unschedulable).returns("0/3 nodes", ObservedPod::trouble);
    }

    @Test
    void a_pod_for_which_others_are_evicted_is_not_unschedulable() {
        var sight = read(pod("{phase: Pending, nominatedNodeName: w1, conditions: [{type: PodScheduled, "
                + "status: 'False', reason: Unschedulable, message: 0/3 nodes}]}", ""));

        assertThat(sight).returns(false, ObservedPod::unschedulable).returns("0/3 nodes", ObservedPod::trouble);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims.",
            "0/3 nodes are available: persistentvolumeclaim \"data\" not found."})
    void a_pod_that_no_other_node_would_help_is_not_unschedulable(String message) {
        var sight = read(pod("{phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: "
                + "Unschedulable, message: '" + message + "'}]}", ""));

        assertThat(sight).returns(false, ObservedPod::unschedulable).returns(message, ObservedPod::trouble);
    }

    @Test
    void an_init_container_that_fails_again_and_again_is_seen() {
        var sight = read(pod("{phase: Pending, initContainerStatuses: [{name: mount, restartCount: 3, "
                + "state: {waiting: {reason: CrashLoopBackOff}}}], containerStatuses: [{name: db, restartCount: 0, "
                + "state: {waiting: {reason: PodInitializing}}}]}", ""));

        assertThat(sight).returns(3, ObservedPod::restarts).returns("mount: CrashLoopBackOff", ObservedPod::trouble);
    }

    @Test
    void what_waits_at_the_gate_is_in_no_trouble() {
        assertThat(read(pod("{phase: Pending, conditions: [{type: PodScheduled, status: 'False', "
                + "reason: SchedulingGated, message: gated}]}", ""))).returns("", ObservedPod::trouble);
    }

    private static ObservedPod read(Pod pod) {
        return PodReading.of(pod, PodReading.resource(pod), "group-uid", RECORD, KUBELET, false, NOW);
    }

    private static Pod pod(String status, String writers) {
        var fields = Arrays.stream(writers.split(", ")).filter(w -> !w.isEmpty()).map(PodReadingTest::writer)
                .collect(Collectors.joining(", "));
        return Manifests.read("{apiVersion: v1, kind: Pod, metadata: {name: db-0, uid: u1, "
                + "resourceVersion: '5', managedFields: [" + fields
                + "]}, spec: {nodeName: w1, containers: [{name: db}]}, status: " + status + "}", Pod.class);
    }

    /** {@code elsewhere} is a write to the pod itself, not to its status. */
    private static String writer(String text) {
        var words = text.replace("elsewhere ", "").split(" ");
        var second = words[words.length - 1];
        return "{manager: " + words[0] + (text.startsWith("elsewhere") ? "" : ", subresource: status")
                + (second.equals("-") ? "" : ", time: '2026-11-23T12:00:" + second + "Z'")
                + ", fieldsV1: {'f:status': {" + (text.contains("+phase") ? "'f:phase'" : "'f:conditions'") + ": {}}}}";
    }
}
