package io.quorate.port.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A machine is replaced under its node name, and the new kubelet reports the old machine's pod as stopped. */
@EnableKubernetesMockClient(crud = true, https = false)
class DeletedPodsTest {

    KubernetesClient client;
    KubernetesMockServer server;

    private CacheFixture group;

    @BeforeEach
    void create_cluster_with_a_deleted_pod() {
        group = new CacheFixture(client, server);
        client.pods().inNamespace("shop").withName("db-0").delete();
    }

    private void replaceMachineAndReportThePodAsFailed() {
        group.nanoTime.incrementAndGet();
        client.nodes().withName("w1")
                .edit(n -> n.edit().withNewSpec().withProviderID("new machine").endSpec().build());
        client.pods().inNamespace("shop").withName("db-0")
                .edit(p -> p.edit().withNewStatus().withPhase("Failed").endStatus().build());
    }

    private void readPodsAndNode() {
        group.api().podsWithLabels("shop", CacheFixture.GROUP_LABEL);
        group.nanoTime.incrementAndGet();
        group.api().node("w1");
    }

    /** The informer has not seen a change of any object. */
    private void resume() {
        group.cache.endLive(true);
        assertThat(group.cache.tryResumeLive(_ -> false)).isTrue();
    }

    private void assertThatTheNewMachineIsSeen() {
        assertThat(group.api().node("w1").orElseThrow().getSpec()).isNotNull()
                .satisfies(spec -> assertThat(spec.getProviderID()).isEqualTo("new machine"));
    }

    @Test
    void a_resumed_pass_reads_the_node_after_the_report() {
        readPodsAndNode();
        replaceMachineAndReportThePodAsFailed();

        resume();
        readPodsAndNode();

        assertThatTheNewMachineIsSeen();
    }

    @Test
    void a_pod_that_is_read_by_name_has_the_same_effect() {
        readPodsAndNode();
        replaceMachineAndReportThePodAsFailed();

        resume();
        group.api().pod("shop", "db-0");

        assertThatTheNewMachineIsSeen();
    }

    @Test
    void a_node_that_another_group_read_before_the_report_is_not_reused() {
        group.nanoTime.incrementAndGet();
        group.shared.api(new ReconcileCache(group.nanoTime::get)).node("w1");
        replaceMachineAndReportThePodAsFailed();

        readPodsAndNode();

        assertThatTheNewMachineIsSeen();
    }

    @Test
    void an_unchanged_pod_costs_no_further_read_of_its_node() {
        readPodsAndNode();

        resume();

        assertThat(group.requests(this::readPodsAndNode)).as("only the pods are listed").isOne();
    }
}
