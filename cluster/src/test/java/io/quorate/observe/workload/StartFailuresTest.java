package io.quorate.observe.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.core.state.StartFailure;
import io.quorate.core.state.StartFailure.Kind;
import io.quorate.fixture.Manifests;
import io.quorate.port.ApiReader;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartFailuresTest {

    private static final String CREATING = "containerStatuses: [{name: db, state: {waiting: {reason: ContainerCreating}}}]";

    /** The events are separated by semicolons, the oldest first: type, reason and message. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "-", textBlock = """
            Warning FailedMount no route to host                                  | SETUP
            Warning FailedMount secret "tls" not found                            | EVERYWHERE
            Warning FailedCreatePodSandBox no IP addresses available              | SETUP
            Warning FailedAttachVolume Multi-Attach error; Normal Pulling image   | -
            Warning FailedAttachVolume timeout; Normal SuccessfulAttachVolume ok  | -
            Warning VolumePermissionChangeInProgress many files                   | -
            Normal Pulling image                                                  | -
            """)
    void only_a_setup_failure_that_nothing_has_followed_counts(String events, Kind expected) {
        assertThat(StartFailures.of(events(events), pod("w1", CREATING)).map(StartFailure::kind))
                .isEqualTo(Optional.ofNullable(expected));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "-", textBlock = """
            ImagePullBackOff           | i/o timeout                                  | Normal BackOff pulling | SETUP
            ErrImagePull               | code = NotFound desc = failed to pull image  | Warning Failed to pull | EVERYWHERE
            ImagePullBackOff           | i/o timeout                                  | Normal Pulling image   | -
            ErrImagePull               | code = NotFound desc = failed to pull: no match for platform | Warning Failed to pull | SETUP
            CreateContainerConfigError | secret "tls" not found                       | Warning Failed again   | EVERYWHERE
            CreateContainerConfigError | failed to prepare subPath for volumeMount    | Warning Failed again   | SETUP
            CrashLoopBackOff           | back-off 5m0s                                | Warning BackOff again  | -
            """)
    void a_container_that_cannot_be_created_counts_unless_its_image_is_being_pulled(String reason, String message,
            String events, Kind expected) {
        var pod = pod("w1", "containerStatuses: [{name: db, state: {waiting: {reason: %s, message: '%s'}}}]"
                .formatted(reason, message));

        assertThat(StartFailures.of(events(events), pod).map(StartFailure::kind))
                .isEqualTo(Optional.ofNullable(expected));
    }

    @Test
    void a_container_that_runs_is_recovering_whatever_the_events_say() {
        assertThat(StartFailures.of(events("Warning FailedMount once"),
                pod("w1", "containerStatuses: [{name: db, state: {running: {}}}]"))).isEmpty();
    }

    @Test
    void the_words_stay_the_same_from_one_sandbox_to_the_next() {
        var event = "Warning FailedCreatePodSandBox failed to setup network for sandbox \"" + "ab".repeat(32)
                + "\": no addresses";

        assertThat(StartFailures.of(events(event), pod("w1", CREATING))).map(StartFailure::words)
                .contains("FailedCreatePodSandBox: failed to setup network for sandbox: no addresses");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            0/3 nodes are available: 1 Too many pods, 2 node(s) didn't satisfy plugin(s) [NodeAffinity].    | false
            0/3 nodes are available: node(s) didn't satisfy plugin(s) [NodeAffinity VolumeBinding].         | false
            0/3 nodes are available: persistentvolumeclaim "data" not found.                                | true
            0/3 nodes are available: could not find ResourceClaim "shop/gpu".                               | true
            """)
    void the_scheduler_counts_nodes_only_if_the_cause_lies_with_them(String message, boolean everywhere) {
        assertThat(StartFailures.concernsAllNodes(message)).isEqualTo(everywhere);
    }

    @Test
    void a_pod_that_no_scheduler_handles_is_not_the_fault_of_a_node() {
        assertThat(StartFailures.of(events("Normal Created pod"), pod(null, "phase: Pending"))).map(StartFailure::kind)
                .contains(Kind.EVERYWHERE);
    }

    @Test
    void a_warning_is_a_rejection_only_if_the_kubelet_has_never_begun_the_pod() {
        assertThat(StartFailures.rejection(events("Normal Scheduled to w1; Warning OutOfpods no room"), "shop", "uid"))
                .contains(new StartFailure(Kind.REJECTED, "OutOfpods: no room"));
        assertThat(StartFailures.rejection(events("Normal Started db; Warning Evicted low on memory"), "shop", "uid"))
                .isEmpty();
    }

    private static Pod pod(String node, String status) {
        return Manifests.read(
                "{metadata: {namespace: shop, uid: uid}, spec: {nodeName: %s}, status: {%s}}".formatted(node, status),
                Pod.class);
    }

    private static ApiReader events(String lines) {
        var events = new ArrayList<Event>();
        for (var line : lines.split("; ", -1)) {
            var words = line.split(" ", 3);
            events.addFirst(new EventBuilder().withType(words[0]).withReason(words[1]).withMessage(words[2])
                    .withNewSource("kubelet", "w1")
                    .withLastTimestamp("2026-01-01T00:00:0" + events.size() + "Z").build());
        }
        return (ApiReader) Proxy.newProxyInstance(ApiReader.class.getClassLoader(), new Class<?>[]{ApiReader.class},
                (_, _, _) -> events);
    }
}
