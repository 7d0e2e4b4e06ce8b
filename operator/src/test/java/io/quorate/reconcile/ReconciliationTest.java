package io.quorate.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.core.report.ConditionType;
import io.quorate.core.report.Report;
import io.quorate.fixture.Manifests;
import io.quorate.record.GroupRecords;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which reads a reconciliation plans from, and when it writes the status. */
@EnableKubernetesMockClient(crud = true, https = false)
class ReconciliationTest extends ReconciliationFixture {

    @Test
    void an_idle_group_needs_no_request() {
        var before = server.getRequestCount();
        assertThat(isCachedPass()).isTrue();
        assertThat(server.getRequestCount()).isEqualTo(before);
    }

    /** The event that triggers a retry may be newer than the reads of the attempt that failed. */
    @Test
    void a_retry_does_not_reuse_the_reads_of_an_unfinished_live_pass() {
        pod("db-0");
        informers.sync(client);
        assertThat(plan().plan().steps()).isNotEmpty();
        client.nodes().withName("w1")
                .edit(n -> new NodeBuilder(n).editSpec().withUnschedulable(true).endSpec().build());
        nanoTime.addAndGet(Duration.ofMillis(500).toNanos());

        assertThat(plan().observation().state().node("w1").cordoned()).isTrue();
    }

    /** A cached pass reuses earlier results only for kinds that have no informer. */
    @Test
    void relocations_are_listed_in_every_cached_pass() {
        relocated = true;
        for (var i = 0; i < 2; i++) {
            var before = server.getRequestCount();
            assertThat(isCachedPass()).isTrue();
            assertThat(server.getRequestCount() - before).isEqualTo(1);
        }
    }

    @Test
    void steps_are_planned_from_live_reads() {
        pod("db-0");
        informers.sync(client);

        var evaluation = plan();

        assertThat(evaluation.plan().steps()).isNotEmpty();
        assertThat(evaluation.isCached()).isFalse();
    }

    @Test
    void events_do_not_postpone_the_live_pass_of_a_waiting_group() {
        suspend();
        advanceSeconds(14);
        assertThat(isCachedPass()).isTrue();
        advanceSeconds(1);
        assertThat(isCachedPass()).isFalse();
    }

    @Test
    void a_suspension_is_reported_only_from_live_reads() {
        suspend();
        client.resources(ResourceGroup.class).inNamespace("shop").withName("db").editStatus(g -> {
            g.setStatus(g.getStatus().withConditions(
                    g.getStatus().conditions().stream().filter(c -> !c.getType().equals("Suspended")).toList()));
            return g;
        });
        informers.sync(client);

        assertThat(plan()).returns(false, Evaluation::isCached)
                .satisfies(d -> assertThat(d.plan().report().condition(ConditionType.Suspended).answer())
                        .isEqualTo(Report.Answer.TRUE));
    }

    /** The watch of the pods has delivered a removal, but that of the records has not delivered the proof that came before it. */
    @Test
    void a_stale_record_does_not_ask_for_a_person() {
        var record = client.configMaps().inNamespace("shop").withName(GroupRecords.name("db"));
        heartbeats.onProbe(heartbeats.now(), 0);
        heartbeats
                .onWatchEvent(new LeaseBuilder().withNewMetadata().withName("w1").withResourceVersion("1").endMetadata()
                        .withNewSpec().withRenewTime(ZonedDateTime.parse("2026-01-01T00:00:00Z")).endSpec().build());
        var withoutInstance = record.get().getData();
        pod("db-0");
        informers.sync(client);
        reconcile();
        var pod = client.pods().inNamespace("shop").withName("db-0");
        pod.edit(p -> p.edit().editMetadata().withFinalizers(List.of()).endMetadata().build());
        pod.delete();
        informers.sync(client);
        reconcile();
        informers.sync(client);
        assertThat(stalledMessage(plan())).contains("removed without proof");
        setStatus("{}");

        record.edit(map -> map.edit().withData(withoutInstance).build());
        advanceSeconds(3);

        assertThat(stalledMessage(plan())).doesNotContain("removed without proof");
    }

    private static String stalledMessage(Evaluation evaluation) {
        return evaluation.plan().report().condition(ConditionType.Stalled).message();
    }

    @Test
    void a_group_is_released_only_from_live_reads() {
        var group = client.resources(ResourceGroup.class).inNamespace("shop").withName("db");
        group.edit(g -> {
            g.addFinalizer("quorate.io/release");
            return g;
        });
        group.delete();
        informers.sync(client);
        reconcile();
        informers.sync(client);

        assertThat(plan()).returns(true, d -> d.plan().released())
                .returns(false, Evaluation::isCached);
    }

    @Test
    void an_expired_live_pass_reads_everything_again() {
        pod("db-0");
        informers.sync(client);
        assertThat(plan().observation().state().pods()).hasSize(1);
        pod("db-1");
        assertThat(nextPlan().observation().state().pods()).as("the pass continues").hasSize(1);

        advanceSeconds(3);

        assertThat(nextPlan().observation().state().pods()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void a_group_whose_record_is_missing_from_the_cache_is_read_live(int epochInStatus) {
        client.resource(group()).delete();
        client.resource(
                Manifests.read("{metadata: {namespace: shop, name: db}, spec: {owners: {count: 3, selector: {}}}}",
                        ResourceGroup.class))
                .create();
        setStatus("{epoch: " + epochInStatus + "}");
        pod("db-0");
        if (epochInStatus == 0) {
            var uid = client.resource(group()).get().getMetadata().getUid();
            client.pods().inNamespace("shop").withName("db-0").edit(pod -> pod.edit().editMetadata()
                    .addToAnnotations(Names.EPOCH, "1").addToAnnotations(Names.GROUP_UID, uid).endMetadata().build());
        }
        var record = client.configMaps().inNamespace("shop").withName(GroupRecords.name("db"));
        record.edit(map -> map.edit().editMetadata().withFinalizers(List.of()).endMetadata().build());
        record.delete();
        informers.sync(client);

        assertThat(plan().isCached()).isFalse();
    }

    @Test
    void a_deleted_group_is_not_planned() {
        client.resources(ResourceGroup.class).inNamespace("shop").withName("db").delete();
        informers.sync(client);
        assertThat(loop.begin(group()).advance()).isInstanceOf(Progress.Done.class);
    }

    @Test
    void the_status_waits_for_the_first_heartbeat_after_a_restart() {
        advanceSeconds(5);
        reconcile();
        assertThat(reasons()).isEmpty();
    }

    @Test
    void a_status_that_wrongly_says_ready_is_corrected_at_once() {
        showReady();
        reconcile();
        assertThat(stored().holds("Ready")).isFalse();
    }
}
