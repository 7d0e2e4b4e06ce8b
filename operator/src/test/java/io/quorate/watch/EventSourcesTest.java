package io.quorate.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.quorate.api.v1alpha1.Relocation;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.config.Settings;
import io.quorate.fixture.Manifests;
import io.quorate.observe.heartbeat.Heartbeats;
import io.quorate.port.client.Connection;
import io.quorate.port.client.KubernetesApi;
import io.quorate.record.ClusterRecords;
import io.quorate.report.Events;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Real JOSDK controllers on a mock API server, with reconcilers that only record what the caches held when they ran. */
@EnableKubernetesMockClient(crud = true, https = false)
@Timeout(60)
class EventSourcesTest {

    private KubernetesClient client;
    private final BlockingQueue<String> reconciled = new LinkedBlockingQueue<>();
    private EventSources sources;
    private Operator operator;

    private final class GroupRecorder implements Reconciler<ResourceGroup> {

        @Override
        public UpdateControl<ResourceGroup> reconcile(ResourceGroup group, Context<ResourceGroup> context) {
            record(group);
            if (sources.hasRelocations(group)) {
                reconciled.add(group.getMetadata().getName() + " has a Relocation");
            }
            return UpdateControl.noUpdate();
        }

        @Override
        public List<EventSource<?, ResourceGroup>> prepareEventSources(EventSourceContext<ResourceGroup> context) {
            return sources.forGroups(context);
        }
    }

    private final class RelocationRecorder implements Reconciler<Relocation> {

        @Override
        public UpdateControl<Relocation> reconcile(Relocation relocation, Context<Relocation> context) {
            record(relocation);
            return UpdateControl.noUpdate();
        }

        @Override
        public List<EventSource<?, Relocation>> prepareEventSources(EventSourceContext<Relocation> context) {
            return List.of(sources.forRelocations());
        }
    }

    private void record(HasMetadata object) {
        reconciled.add(object.getMetadata().getName() + " sees "
                + (sources.cache().group("shop", "db").isPresent() ? "db" : "no db") + " and "
                + (sources.cache().node("w1").isPresent() ? "w1" : "no w1"));
    }

    @BeforeEach
    void start() throws InterruptedException {
        create(ResourceGroup.class, "db", "nodes: [w1]");
        create(ResourceGroup.class, "cache", "nodes: [w1], constraints: {sameNode: [{group: db}]}");
        startOperator(client);
        await("cache sees db and no w1", "db sees db and no w1");
    }

    private void startOperator(KubernetesClient connection) {
        var api = new KubernetesApi(connection, "quorate-system");
        sources = new EventSources(connection, Settings.from(Map.of()),
                new Heartbeats(System::nanoTime, Duration.ofSeconds(20), Duration.ZERO),
                new Events(api, Clock.systemUTC(), Runnable::run),
                new ClusterRecords(api, "quorate-system", Clock.systemUTC()));
        operator = new Operator(o -> o.withStopOnInformerErrorDuringStartup(false).withKubernetesClient(connection)
                .withCloseClientOnStop(false));
        operator.register(new GroupRecorder());
        operator.register(new RelocationRecorder());
        operator.start();
    }

    @AfterEach
    void stop() {
        operator.stop();
        sources.close();
    }

    /** An API server that has just restarted serves lists, but rejects watches until its cache is ready. */
    @Test
    void a_rejected_first_watch_does_not_hold_up_the_start() throws IOException, InterruptedException {
        stop();
        client.resource(Manifests.read("{metadata: {name: w1}, spec: {}}", Node.class)).create();
        var busy = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0, "/",
                exchange -> exchange.sendResponseHeaders(429, -1));
        busy.start();
        var nodeWatches = new AtomicInteger();
        var rejectFirst = new Interceptor() {
            @Override
            public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
                if (request.uri().toString().matches(".*/nodes\\?.*watch=true.*")
                        && nodeWatches.incrementAndGet() == 1) {
                    builder.uri(URI.create("http://127.0.0.1:" + busy.getAddress().getPort() + "/"));
                }
            }
        };

        try (var connection = Connection.to(client.getConfiguration())
                .withHttpClientBuilderConsumer(b -> b.addOrReplaceInterceptor("reject", rejectFirst)).build()) {
            startOperator(connection);

            await("db sees db and w1");
            assertThat(nodeWatches).hasValue(2);
        } finally {
            busy.stop(0);
        }
    }

    /** A scheduled task that throws is never run again, and no later node loss would be detected. */
    @Test
    void a_repeated_task_runs_again_after_it_has_thrown() throws InterruptedException {
        var runs = new AtomicInteger();

        sources.repeat(() -> {
            if (runs.incrementAndGet() == 1) {
                throw new IllegalStateException("a bug");
            }
            reconciled.add("the second run");
        }, NodeLeaseWatcher.CHECK_INTERVAL);

        await("the second run");
    }

    @Test
    void a_group_is_reconciled_after_the_cache_has_a_change_to_a_group_that_it_names() throws InterruptedException {
        client.resources(ResourceGroup.class).inNamespace("shop").withName("db").delete();
        await("cache sees no db and no w1");
    }

    @Test
    void a_group_is_reconciled_after_the_cache_has_its_node() throws InterruptedException {
        client.resource(Manifests.read("{metadata: {name: w1}, spec: {}}", Node.class)).create();
        await("db sees db and w1");
    }

    @Test
    void a_relocation_is_reconciled_after_its_group_is_deleted() throws InterruptedException {
        create(Relocation.class, "move", "group: db");
        await("db has a Relocation", "move sees db and no w1");

        client.resources(ResourceGroup.class).inNamespace("shop").withName("db").delete();
        await("move sees no db and no w1");
    }

    private void create(Class<? extends HasMetadata> kind, String name, String spec) {
        client.resource(Manifests.read("metadata: {namespace: shop, name: " + name + "}\nspec: {" + spec + "}", kind))
                .create();
    }

    /** Waits until all of these have been recorded, in any order. */
    private void await(String... expected) throws InterruptedException {
        var missing = new HashSet<>(List.of(expected));
        while (!missing.isEmpty()) {
            var next = reconciled.poll(30, TimeUnit.SECONDS);
            assertThat(next).as("the next reconciliation, while waiting for %s", missing).isNotNull();
            missing.remove(next);
        }
    }
}
