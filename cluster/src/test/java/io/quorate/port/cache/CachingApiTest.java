package io.quorate.port.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.quorate.api.v1alpha1.Names;
import io.quorate.fixture.FakeInformerCache;
import io.quorate.port.ApiException;
import io.quorate.port.client.KubernetesApi;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@EnableKubernetesMockClient(crud = true, https = false)
class CachingApiTest {

    KubernetesClient client;
    KubernetesMockServer server;

    private final AtomicLong nanoTime = new AtomicLong();
    private final FakeInformerCache told = new FakeInformerCache();
    private CachingApi api;
    private ReconcileCache look;

    @BeforeEach
    void cluster() {
        api = new CachingApi(new KubernetesApi(client, "quorate-system"), () -> told, nanoTime::get);
        look = api.begin();
        client.resource("apiVersion: v1\nkind: Node\nmetadata: {name: w1}").create();
        client.resource("apiVersion: v1\nkind: Pod\nmetadata: {namespace: shop, name: db-0, uid: u1, finalizers: [a/b],"
                + " labels: {quorate.io/group: db}}\nspec: {nodeName: w1}").create();
        client.resource("apiVersion: v1\nkind: ConfigMap\nmetadata: {namespace: shop, name: record, uid: u2,"
                + " labels: {quorate.io/record: group}}\ndata: {epoch: '1'}").create();
    }

    private int asked(Runnable work) {
        var before = server.getRequestCount();
        api.within(look, () -> {
            work.run();
            return null;
        });
        return server.getRequestCount() - before;
    }

    private <T> T known(Supplier<T> question) {
        return api.within(look, question);
    }

    private void all() {
        api.node("w1");
        api.configMap("shop", "record");
        api.podsWithLabels("shop", Map.of(Names.GROUP_LABEL, "db"));
        api.pod("shop", "db-0");
    }

    private String epoch() { return known(() -> api.configMap("shop", "record").orElseThrow().getData().get("epoch")); }

    private void write(String epoch) {
        known(() -> api.update(new ConfigMapBuilder(api.configMap("shop", "record").orElseThrow())
                .withData(Map.of("epoch", epoch)).build()));
    }

    @Test
    void in_a_look_each_thing_is_asked_for_once() {
        assertThat(asked(this::all)).isEqualTo(3);
        assertThat(asked(this::all)).isZero();
    }

    @Test
    void without_a_look_it_is_asked_for_each_time() {
        var before = server.getRequestCount();
        api.node("w1");
        api.node("w1");
        assertThat(server.getRequestCount() - before).isEqualTo(2);
    }

    @Test
    void what_was_written_is_known_without_asking() {
        all();
        write("2");
        assertThat(asked(() -> assertThat(epoch()).isEqualTo("2"))).isZero();
    }

    @Test
    void after_a_write_that_failed_everything_is_asked_for_again() {
        asked(this::all);
        client.configMaps().inNamespace("shop").withName("record").delete();

        assertThatThrownBy(() -> write("2")).isInstanceOf(ApiException.class);

        assertThat(asked(this::all)).isEqualTo(3);
    }

    /** Many groups write to it: nothing else has changed for that. */
    @Test
    void who_was_overtaken_at_a_nodes_record_asks_for_that_alone() {
        var record = client
                .resource("apiVersion: v1\nkind: ConfigMap\nmetadata: {namespace: shop, name: node-w1, uid: u3,"
                        + " labels: {quorate.io/record: node}}\ndata: {}")
                .create();
        Runnable both = () -> {
            all();
            api.configMap("shop", "node-w1");
        };
        asked(both);
        client.resource(record).delete();

        assertThatThrownBy(() -> known(() -> api.update((ConfigMap) record))).isInstanceOf(ApiException.class);

        assertThat(asked(both)).isEqualTo(1);
    }

    @Test
    void after_a_deletion_nodes_are_asked_for_again() {
        asked(this::all);
        nanoTime.set(7);

        known(() -> api.deletePod("shop", "db-0", "u1", null, OptionalLong.of(30)));

        assertThat(known(api::asked)).isEqualTo(7);
        assertThat(asked(() -> api.node("w1"))).isEqualTo(1);
    }

    @Test
    void at_a_glance_what_is_watched_is_as_it_was_told() {
        told.hear(client);
        asked(this::all);
        look.rest(false);
        client.pods().inNamespace("shop").withName("db-0").edit(p -> p.edit().editMetadata().addToLabels("new", "")
                .endMetadata().build());

        assertThat(asked(() -> assertThat(api.podsWithLabels("shop", Map.of(Names.GROUP_LABEL, "db")))
                .extracting(p -> p.getMetadata().getLabels()).containsExactly(Map.of(Names.GROUP_LABEL, "db"))))
                .isZero();
    }

    @Test
    void at_a_glance_the_operator_knows_what_it_has_written_until_the_watch_tells_of_it() {
        told.hear(client);
        write("2");
        look.rest(false);
        assertThat(epoch()).isEqualTo("2");

        told.hear(client);
        assertThat(epoch()).isEqualTo("2");

        client.configMaps().inNamespace("shop").withName("record").edit(m -> m.edit().withData(Map.of("epoch", "3"))
                .build());
        told.hear(client);
        assertThat(epoch()).isEqualTo("3");
    }

    private ConfigMap nodeRecord(String version) {
        return new ConfigMapBuilder().withNewMetadata().withNamespace("quorate-system").withName("node-w1")
                .withResourceVersion(version).addToLabels(Names.RECORD_LABEL, "node").endMetadata().build();
    }

    @Test
    void at_a_glance_a_node_record_is_as_it_was_told() {
        look.rest(false);
        api.told(nodeRecord("10"));
        assertThat(asked(() -> assertThat(api.configMap("quorate-system", "node-w1")).contains(nodeRecord("10"))))
                .isZero();

        api.gone(nodeRecord("10"));
        assertThat(known(() -> api.configMap("quorate-system", "node-w1"))).isEmpty();
    }

    @Test
    void in_a_look_what_was_told_of_a_node_record_does_not_count() {
        api.told(nodeRecord("10"));
        assertThat(asked(() -> assertThat(api.configMap("quorate-system", "node-w1")).isEmpty())).isEqualTo(1);
    }

    @Test
    void in_a_look_a_node_record_is_as_another_group_has_written_it_since() {
        client.resource("apiVersion: v1\nkind: ConfigMap\nmetadata: {namespace: quorate-system, name: node-w1,"
                + " labels: {quorate.io/record: node}}\ndata: {a: '1'}").create();
        var before = known(() -> api.configMap("quorate-system", "node-w1").orElseThrow());

        api.within(api.begin(), () -> api.update(before.edit().withData(Map.of("a", "2")).build()));

        assertThat(known(() -> api.configMap("quorate-system", "node-w1").orElseThrow().getData()))
                .isEqualTo(Map.of("a", "2"));
    }

    @Test
    void what_nobody_watches_is_as_in_the_last_look_until_it_is_forgotten() {
        client.resource("apiVersion: batch/v1\nkind: Job\nmetadata: {namespace: shop, name: db}\nspec: {}").create();
        asked(() -> api.job("shop", "db"));
        look.rest(false);
        assertThat(asked(() -> api.job("shop", "db"))).isZero();

        look.forget(Duration.ZERO);
        assertThat(asked(() -> api.job("shop", "db"))).isEqualTo(1);
    }

    @Test
    void what_makes_pods_of_a_group_is_as_its_watch_has_told_until_a_look_asks() {
        client.resource("""
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {namespace: shop, name: db}
                spec: {template: {metadata: {labels: {quorate.io/group: db}}}}
                """).create();
        told.hear(client);
        look.rest(false);
        assertThat(asked(() -> assertThat(api.statefulSet("shop", "db")).isPresent())).isZero();

        look.look();
        assertThat(asked(() -> api.statefulSet("shop", "db"))).isEqualTo(1);
    }

    @Test
    void a_workload_whose_template_has_lost_the_label_is_asked_for() {
        client.resource("apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {namespace: shop, name: db}\nspec: {}")
                .create();
        told.hear(client);
        look.rest(false);
        assertThat(asked(() -> assertThat(api.statefulSet("shop", "db")).isPresent())).isEqualTo(1);
    }

    @Test
    void lists_are_known_by_what_was_asked_for() {
        asked(this::all);
        assertThat(asked(() -> assertThat(api.podsWithLabels("shop", Map.of("app", "db"))).isEqualTo(List.of())))
                .isEqualTo(1);
    }
}
