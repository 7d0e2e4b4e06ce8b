package io.quorate.port.cache;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.fixture.FakeInformerCache;
import io.quorate.fixture.Manifests;
import io.quorate.port.client.KubernetesApi;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** One group's cache in front of a mock API server that has a node, a pod and a group record. */
final class CacheFixture {

    static final Map<String, String> GROUP_LABEL = Map.of(Names.GROUP_LABEL, "db");

    final AtomicLong nanoTime = new AtomicLong();
    final FakeInformerCache informers = new FakeInformerCache();
    final ReconcileCache cache = new ReconcileCache(nanoTime::get);
    final SharedReads shared;
    private final KubernetesClient client;
    private final KubernetesMockServer server;

    CacheFixture(KubernetesClient client, KubernetesMockServer server) {
        this.client = client;
        this.server = server;
        shared = new SharedReads(new KubernetesApi(client, "quorate-system"), () -> informers, nanoTime::get);
        client.resource("apiVersion: v1\nkind: Node\nmetadata: {name: w1}").create();
        client.resource("apiVersion: v1\nkind: Pod\nmetadata: {namespace: shop, name: db-0, uid: u1, finalizers: [a/b],"
                + " labels: {quorate.io/group: db}}\nspec: {nodeName: w1}").create();
        client.resource("apiVersion: v1\nkind: ConfigMap\nmetadata: {namespace: shop, name: record, uid: u2,"
                + " labels: {quorate.io/record: group}}\ndata: {epoch: '1'}").create();
    }

    /** Returns the API in the cache's current mode. */
    CachingApi api() { return shared.api(cache); }

    /** Returns the number of requests that the work sends. */
    int requests(Runnable work) {
        var before = server.getRequestCount();
        work.run();
        return server.getRequestCount() - before;
    }

    /** Reads the node, the record and the pod. This takes three requests if nothing is cached. */
    void readAll() {
        api().node("w1");
        api().configMap("shop", "record");
        api().podsWithLabels("shop", GROUP_LABEL);
        api().pod("shop", "db-0");
    }

    String epoch() { return api().configMap("shop", "record").orElseThrow().getData().get("epoch"); }

    void writeEpoch(String epoch) {
        api().update(api().configMap("shop", "record").orElseThrow().edit().withData(Map.of("epoch", epoch)).build());
    }

    /** Changes the record as another operator would. */
    void writeEpochElsewhere(String epoch) {
        client.configMaps().inNamespace("shop").withName("record")
                .edit(m -> m.edit().withData(Map.of("epoch", epoch)).build());
    }

    static NodeFence fence() {
        return Manifests.read("{metadata: {name: w1.x}, spec: {node: w1, bootID: b1, covers: [u1]}}", NodeFence.class);
    }
}
