package io.quorate.act;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.core.record.Evidence;
import io.quorate.core.state.Agents;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.step.Step;
import io.quorate.fixture.Manifests;
import io.quorate.observe.Observation;
import io.quorate.port.Api;
import io.quorate.port.ApiException;
import io.quorate.port.client.KubernetesApi;
import io.quorate.record.GroupRecords;
import io.quorate.record.NodeRecords;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@EnableKubernetesMockClient(crud = true, https = false)
class ActorTest {

    KubernetesClient client;
    KubernetesMockServer server;

    private Actor actor;
    private Observation seen;

    @BeforeEach
    void group() {
        var api = new KubernetesApi(client, "quorate-system");
        actor = new Actor(api, new GroupRecords(api, Clock.systemUTC()), new NodeRecords(api, "quorate-system"),
                "quorate-system", Clock.systemUTC(), Agents.NONE);
        var group = client.resource(Manifests.read("""
                apiVersion: quorate.io/v1alpha1
                kind: ResourceGroup
                metadata: {namespace: shop, name: db, uid: group-uid}
                spec: {nodes: [w1, w2]}
                status: {conditions: [{type: Suspended, status: 'True'}, {type: Ready, status: 'False'}]}
                """, ResourceGroup.class)).create();
        seen = new Observation(group, null, Optional.of("record-uid"), Optional.empty(), Map.of(), List.of());
    }

    @Test
    void a_pod_is_changed_only_if_it_is_as_it_was_decided_on() {
        var version = client.resource(Manifests.read("""
                apiVersion: v1
                kind: Pod
                metadata: {namespace: shop, name: db-0, uid: u1}
                spec: {containers: [{name: db}], schedulingGates: [{name: quorate.io/quorum}]}
                """, Pod.class)).create().getMetadata().getResourceVersion();

        assertThat(actor.take(new Step.HoldPod(sight("older"), ""), seen)).isFalse();
        assertThat(pod().getMetadata().getFinalizers()).isEmpty();

        assertThat(actor.take(new Step.HoldPod(sight(version), ""), seen)).isTrue();
        assertThat(pod().getMetadata().getFinalizers()).containsExactly("quorate.io/stop-proof");
    }

    /** The name is that which the controller manager of Kubernetes 1.37 gives. */
    private String createPodWithAttachedVolume() {
        client.resource(Manifests.read("""
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: disk}
                spec: {csi: {driver: disk.example.com, volumeHandle: vol-1}}
                """, PersistentVolume.class)).create();
        client.resource(Manifests.read("""
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {namespace: shop, name: data-db-0}
                spec: {volumeName: disk}
                """, PersistentVolumeClaim.class)).create();
        Stream.of("csi-946f65a7aa0610bfef786ad60b554921d71acb7d0a44fd44bf941d260ee3deda", "csi-other")
                .forEach(name -> client.resource(Manifests.read("""
                apiVersion: storage.k8s.io/v1
                kind: VolumeAttachment
                metadata: {name: $}
                spec: {attacher: disk.example.com, nodeName: w1, source: {persistentVolumeName: disk}}
                """.replace("$", name), VolumeAttachment.class)).create());
        return client.resource(Manifests.read("""
                apiVersion: v1
                kind: Pod
                metadata: {namespace: shop, name: db-0, uid: u1, finalizers: [quorate.io/stop-proof]}
                spec:
                  nodeName: w1
                  containers: [{name: db}]
                  volumes: [{name: tmp, emptyDir: {}}, {name: data, persistentVolumeClaim: {claimName: data-db-0}}]
                """, Pod.class)).create().getMetadata().getResourceVersion();
    }

    @ParameterizedTest
    @CsvSource({"NodeFenced, true, false", "Attested, true, false", "NodeFenced, false, true", "StopProof, true, true",
            "Unfenced, true, true"})
    void the_volumes_of_a_node_that_is_off_are_detached_if_the_operator_has_agents(Evidence.Kind evidence,
            boolean withAgents, boolean stays) {
        var version = createPodWithAttachedVolume();
        var agents = (Agents) Proxy.newProxyInstance(Agents.class.getClassLoader(), new Class<?>[]{Agents.class},
                (_, _, _) -> false);

        new Actor(new KubernetesApi(client, "quorate-system"), null, null, "quorate-system", Clock.systemUTC(),
                withAgents ? agents : Agents.NONE)
                .take(new Step.ForceDeletePod(sight(version), evidence), seen);

        assertThat(client.storage().v1().volumeAttachments().list().getItems()).hasSize(stays ? 2 : 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void what_its_node_has_halted_loses_its_volumes_before_it_is_gone(boolean held) {
        var version = createPodWithAttachedVolume();

        // Somebody else may have deleted what is held.
        actor.take(held
                ? new Step.LetPodGo(sight(version, true), Optional.of(Evidence.Kind.SelfFenced))
                : new Step.ForceDeletePod(sight(version), Evidence.Kind.SelfFenced), seen);

        assertThat(client.storage().v1().volumeAttachments().list().getItems())
                .extracting(a -> a.getMetadata().getName()).containsExactly("csi-other");
    }

    /** What a webhook may say looks like a failed test of the patch. */
    @Test
    void a_refusal_without_causes_is_a_lost_race_only_if_the_pod_has_changed() {
        var refusing = new AtomicReference<Runnable>(() -> {});
        var api = (Api) Proxy.newProxyInstance(Api.class.getClassLoader(), new Class<?>[]{Api.class},
                (proxy, method, arguments) -> {
                    if (method.getName().equals("patchPod")) {
                        refusing.get().run();
                        throw new ApiException(422, false, "denied", null);
                    }
                    return method.invoke(new KubernetesApi(client, "quorate-system"), arguments);
                });
        var refused = new Actor(api, null, null, "quorate-system", Clock.systemUTC(), Agents.NONE);
        var pod = client.resource(Manifests.read("""
                apiVersion: v1
                kind: Pod
                metadata: {namespace: shop, name: db-0, uid: u1}
                spec: {containers: [{name: db}]}
                """, Pod.class)).create();
        var step = new Step.HoldPod(sight(pod.getMetadata().getResourceVersion()), "");

        assertThatThrownBy(() -> refused.take(step, seen)).isInstanceOf(ApiException.class).hasMessage("denied");
        refusing.set(() -> client.resource(pod).edit(p -> new PodBuilder(p).editMetadata().addToLabels("a", "b")
                .endMetadata().build()));
        assertThat(refused.take(step, seen)).isFalse();
    }

    @Test
    void the_very_pod_that_was_decided_on_is_deleted() throws InterruptedException {
        actor.take(new Step.DeletePod(sight("7"), ""), seen);

        assertThat(server.getLastRequest().getBody().readUtf8()).contains("\"resourceVersion\":\"7\"",
                "\"uid\":\"u1\"");
    }

    @Test
    void what_is_about_to_start_is_suspended_no_more() {
        actor.take(new Step.ShowEpoch(7, ""), seen);

        var status = client.resource(seen.group()).get().getStatus();
        assertThat(status.epoch()).isEqualTo(7);
        assertThat(status.conditions()).extracting(Condition::getType).containsExactly("Ready");
    }

    private Pod pod() { return client.pods().inNamespace("shop").withName("db-0").get(); }

    private static ObservedPod sight(String version) { return sight(version, false); }

    private static ObservedPod sight(String version, boolean forced) {
        return new ObservedPod("main", "db-0", "u1", version, Optional.empty(), true, List.of(), forced, false,
                OptionalLong.empty(), Optional.empty(), forced, ObservedPod.Phase.PENDING, false, List.of(), false,
                Duration.ZERO, false,
                "", 0, false, Map.of(), Optional.empty(), List.of(), false);
    }
}
