package io.quorate.watch;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.config.Settings;
import io.quorate.port.objects.PodTemplates;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The informers for the workloads that create the pods of groups. */
record WorkloadInformers(InformerEventSource<StatefulSet, ResourceGroup> statefulSets,
        InformerEventSource<Deployment, ResourceGroup> deployments,
        InformerEventSource<ReplicaSet, ResourceGroup> replicaSets) {

    static WorkloadInformers of(EventSourceContext<ResourceGroup> context, Settings settings,
            Consumer<CacheEvent<HasMetadata>> handler) {
        return new WorkloadInformers(source(StatefulSet.class, context, settings, handler),
                source(Deployment.class, context, settings, handler),
                source(ReplicaSet.class, context, settings, handler));
    }

    private static <T extends HasMetadata> InformerEventSource<T, ResourceGroup> source(Class<T> kind,
            EventSourceContext<ResourceGroup> context, Settings settings, Consumer<CacheEvent<HasMetadata>> handler) {
        return new CacheEventSource<>(
                InformerStores.namespaced(kind, kind.getSimpleName(), settings)
                        .withItemStore(InformerStores.forWorkloads(settings)),
                context, event -> handler.accept(new CacheEvent<>(event.before().map(HasMetadata.class::cast),
                        event.after().map(HasMetadata.class::cast))));
    }

    List<EventSource<?, ResourceGroup>> sources() { return List.of(statefulSets, deployments, replicaSets); }

    /** A cached workload; empty if its pod template names no group, or if its kind is not watched. */
    <T extends HasMetadata> Optional<T> get(Class<T> kind, String namespace, String name) {
        var id = new ResourceID(name, namespace);
        return Stream.of(statefulSets, deployments, replicaSets).filter(s -> s.resourceType().equals(kind))
                .flatMap(s -> s.get(id).stream()).filter(w -> PodTemplates.group(w).isPresent()).map(kind::cast)
                .findFirst();
    }

    /** The cached StatefulSets and Deployments of a group. A ReplicaSet is represented by its Deployment. */
    List<HasMetadata> ofGroup(String namespace, String group) {
        return Stream.of(statefulSets, deployments).flatMap(s -> s.list(namespace)).map(HasMetadata.class::cast)
                .filter(w -> PodTemplates.group(w).equals(Optional.of(group))).toList();
    }
}
