package io.quorate.watch;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.RemediationTemplateSpec;
import io.quorate.port.client.KubernetesApi;
import io.quorate.port.objects.OperatorScope;
import java.net.HttpURLConnection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Nodes that somebody else is about to reboot or to switch off: NodeHealthCheck or a person has made a remediation object
 * for them, of a kind that a fencing method names. It is a reason to leave in time and proves nothing; where these
 * objects may not be listened to, a node is left once it is lost.
 */
final class AnnouncedReboots implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AnnouncedReboots.class);
    private static final String BY_NODE = "by-node";
    private static final ListOptions ONE = new ListOptionsBuilder().withLimit(1L).build();

    /** A kind of remediation objects. */
    private record Kind(String apiVersion, String name) {
        static Kind of(RemediationTemplateSpec template) {
            return new Kind(template.apiVersion(), template.remediationKind());
        }
    }

    private final KubernetesClient client;
    private final String namespace;
    private final Consumer<String> changed;
    private final Map<Kind, SharedIndexInformer<GenericKubernetesResource>> informers = new ConcurrentHashMap<>();
    private final Set<Kind> refused = new HashSet<>();
    private final ScheduledExecutorService clock = Executors
            .newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("remediations").factory());

    /**
     * @param namespace the operator's
     * @param changed is told of nodes for which such an object has come or gone
     */
    AnnouncedReboots(KubernetesClient client, String namespace, Consumer<String> changed) {
        this.client = client;
        this.namespace = namespace;
        this.changed = changed;
    }

    /** By which object the node is to be rebooted or switched off. */
    Optional<String> of(String node) {
        return informers.values().stream().flatMap(i -> i.getIndexer().byIndex(BY_NODE, node).stream())
                .map(o -> o.getKind() + " " + o.getMetadata().getNamespace() + "/" + o.getMetadata().getName())
                .min(String::compareTo);
    }

    /** Rights and kinds come and go, and nobody tells. */
    void start() {
        var _ = clock.scheduleWithFixedDelay(this::follow, 0, 1, TimeUnit.MINUTES);
    }

    /** Some fencing method has changed. */
    void methods() { clock.execute(this::follow); }

    /** Listens to the kinds that methods name now, and to no others. */
    private synchronized void follow() {
        try {
            var named = client.resources(FencingMethod.class).list().getItems().stream()
                    .filter(m -> OperatorScope.isManagedBy(namespace, m))
                    .flatMap(m -> Optional.ofNullable(m.getSpec()).map(s -> s.remediationTemplate()).stream())
                    .map(Kind::of).collect(Collectors.toSet());
            informers.keySet().stream().filter(k -> !named.contains(k)).forEach(this::leave);
            named.forEach(this::listen);
        } catch (RuntimeException e) { // Whatever it was: a task that throws is not run again.
            LOG.info("Cannot list the FencingMethods to find their remediation kinds; retrying within a minute: {}",
                    e.getMessage());
        }
    }

    private void listen(Kind kind) {
        try {
            var objects = KubernetesApi.definition(client, kind.apiVersion(), kind.name())
                    .map(d -> client.genericKubernetesResources(d).inAnyNamespace());
            // Asked first: an informer that is refused goes on asking, and complains each time.
            objects.ifPresentOrElse(o -> o.list(ONE), () -> leave(kind));
            objects.filter(o -> !informers.containsKey(kind)).ifPresent(o -> {
                var informer = o.runnableInformer(0).exceptionHandler((started, error) -> true)
                        .addIndexers(Map.of(BY_NODE, AnnouncedReboots::nodes)).addEventHandler(handler());
                informers.put(kind, informer);
                informer.start();
            });
            refused.remove(kind);
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                leave(kind);
                if (refused.add(kind)) {
                    LOG.info("Cannot watch {} objects, so groups do not leave a node before another controller reboots"
                            + " it. Grant the operator list and watch on this kind: {}", kind.name(), e.getMessage());
                }
            }
        }
    }

    private void leave(Kind kind) {
        Optional.ofNullable(informers.remove(kind)).ifPresent(i -> {
            i.close();
            i.getIndexer().list().forEach(this::tell);
        });
    }

    private ResourceEventHandler<GenericKubernetesResource> handler() {
        return new ResourceEventHandler<>() {
            @Override
            public void onAdd(GenericKubernetesResource object) { tell(object); }

            @Override
            public void onUpdate(GenericKubernetesResource before, GenericKubernetesResource object) {
                // Progress changes nothing, but the annotation may name another node.
                if (!nodes(before).equals(nodes(object))) {
                    tell(before);
                    tell(object);
                }
            }

            @Override
            public void onDelete(GenericKubernetesResource object, boolean unknown) { tell(object); }
        };
    }

    private void tell(GenericKubernetesResource object) { nodes(object).forEach(changed); }

    /** The node that it is for; none if Quorate made it itself. */
    private static List<String> nodes(GenericKubernetesResource object) {
        var annotations = Optional.ofNullable(object.getMetadata().getAnnotations()).orElse(Map.of());
        return annotations.containsKey(Names.NODE_FENCE)
                ? List.of()
                : List.of(annotations.getOrDefault(Names.REMEDIATED_NODE, object.getMetadata().getName()));
    }

    @Override
    public void close() {
        clock.shutdownNow();
        synchronized (this) {
            informers.values().forEach(SharedIndexInformer::close);
        }
    }
}
