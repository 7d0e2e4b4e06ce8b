package io.quorate.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.quorate.act.Actor;
import io.quorate.act.FenceActor;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.core.state.Agents;
import io.quorate.fixture.FakeInformerCache;
import io.quorate.fixture.Manifests;
import io.quorate.observe.Observer;
import io.quorate.observe.heartbeat.Heartbeats;
import io.quorate.observe.node.BrakeReading;
import io.quorate.observe.node.FenceReading;
import io.quorate.observe.workload.SharedVolumes;
import io.quorate.port.Api;
import io.quorate.port.ApiException;
import io.quorate.port.cache.SharedReads;
import io.quorate.port.client.KubernetesApi;
import io.quorate.record.GroupRecords;
import io.quorate.record.NodeRecords;
import io.quorate.report.Events;
import io.quorate.report.Reporter;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;

/** A group with one owner that waits for its first pod, on a mock API server. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
abstract class ReconciliationFixture {

    private static final Duration DOWN_AFTER = Duration.ofSeconds(12);

    KubernetesClient client;
    KubernetesMockServer server;

    final AtomicLong nanoTime = new AtomicLong();
    final Heartbeats heartbeats = new Heartbeats(nanoTime::get, DOWN_AFTER, Duration.ZERO);
    final FakeInformerCache informers = new FakeInformerCache();
    boolean relocated;
    GroupLoop loop;
    /** The HTTP status with which each method of the API fails. */
    final Map<String, Integer> errors = new HashMap<>();
    /** The reconciliation that {@link #plan} began. */
    Reconciliation reconciliation;

    @BeforeEach
    void create_idle_group() {
        var clock = Clock.systemUTC();
        var real = new KubernetesApi(client, "quorate-system");
        var api = withErrors(real);
        var reads = new SharedReads(api, () -> informers, nanoTime::get);
        var groupRecords = new GroupRecords(api, clock);
        var nodeRecords = new NodeRecords(api, "quorate-system");
        var observer = new Observer(api, clock, heartbeats,
                groupRecords, nodeRecords, Set.of("kubelet"), DOWN_AFTER, g -> relocated,
                n -> Optional.empty(), Agents.NONE, SharedVolumes.DEFAULT);
        var events = new Events(api, clock, _ -> {});
        var fences = new NodeFenceReconciler(real,
                new FenceReading(real, clock, heartbeats, DOWN_AFTER, new BrakeReading(100, List::of)),
                new FenceActor(real, "quorate-system", heartbeats::overdue), events, clock, "quorate-system",
                () -> informers);
        loop = new GroupLoop(reads, observer,
                new Actor(api, groupRecords, nodeRecords, "quorate-system", clock, Agents.NONE),
                new Reporter(api, clock, events), events, fences, Optional.empty(), heartbeats, 1);
        client.resource(group()).create();
        client.resource("""
                apiVersion: v1
                kind: Node
                metadata: {name: w1}
                spec: {}
                status: {conditions: [{type: Ready, status: 'True'}], nodeInfo: {bootID: boot-1}}
                """).create();
        reconcile();
        informers.sync(client);
        reconcile();
    }

    static ResourceGroup group() {
        return Manifests.read("""
                apiVersion: quorate.io/v1alpha1
                kind: ResourceGroup
                metadata: {namespace: shop, name: db, uid: group-uid, generation: 1}
                spec: {nodes: [w1]}
                """, ResourceGroup.class);
    }

    private Api withErrors(Api real) {
        return (Api) Proxy.newProxyInstance(Api.class.getClassLoader(), new Class<?>[]{Api.class},
                (_, method, arguments) -> {
                    if (errors.containsKey(method.getName())) {
                        throw new ApiException(errors.get(method.getName()), false, "injected error", null);
                    }
                    if (method.getName().equals("createDryRun")) {
                        // The mock server has no admission.
                        return ((Pod) arguments[0]).edit().editSpec().addNewSchedulingGate(Names.GATE).endSpec()
                                .build();
                    }
                    try {
                        return method.invoke(real, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    ResourceGroup stored() { return client.resource(group()).get(); }

    Progress.Done reconcile() { return loop.run(stored()); }

    /** Begins a reconciliation and returns its first plan. */
    Evaluation plan() {
        reconciliation = loop.begin(group());
        return nextPlan();
    }

    Evaluation nextPlan() { return advanceTo(Progress.Planned.class).evaluation(); }

    <T extends Progress> T advanceTo(Class<T> kind) {
        return kind.cast(
                Stream.generate(reconciliation::advance).filter(p -> kind.isInstance(p) || p instanceof Progress.Done)
                        .findFirst().orElseThrow());
    }

    /** Returns the reasons of the conditions in the stored status. */
    List<String> reasons() {
        return Stream.ofNullable(stored().getStatus()).flatMap(s -> Stream.ofNullable(s.conditions()))
                .flatMap(List::stream)
                .map(c -> c.getReason()).toList();
    }

    void advanceSeconds(int seconds) {
        for (var left = seconds; left > 0; left--) {
            nanoTime.addAndGet(Duration.ofSeconds(1).toNanos());
            heartbeats.onProbe(heartbeats.now(), Long.MAX_VALUE);
        }
    }

    boolean isCachedPass() {
        var cached = plan().isCached();
        advanceTo(Progress.Done.class);
        return cached;
    }

    void pod(String name) {
        client.resource("""
                apiVersion: v1
                kind: Pod
                metadata: {namespace: shop, name: %s, labels: {quorate.io/group: db}}
                spec: {nodeName: w1, containers: [{name: db}]}
                status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
                """.formatted(name)).create();
    }

    /** Lets the owner miss its heartbeats until the status reports the suspension. */
    void suspend() {
        advanceSeconds(13);
        reconcile();
        advanceSeconds(15);
        reconcile();
        informers.sync(client);
        assertThat(isCachedPass()).isTrue();
    }

    void showReady() { setStatus("{conditions: [{type: Ready, status: 'True', reason: Active}]}"); }

    void setStatus(String yaml) {
        client.resource(group()).editStatus(g -> {
            g.setStatus(Manifests.read("{status: " + yaml + "}", ResourceGroup.class).getStatus());
            return g;
        });
        informers.sync(client);
    }
}
