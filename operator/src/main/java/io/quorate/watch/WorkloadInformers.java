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
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Listens to what makes the pods of groups. A group is woken when somebody has changed its workload; what becomes of its pods,
 * they tell themselves. Of workloads without a group hardly anything is kept.
 */
record WorkloadInformers(InformerEventSource<StatefulSet, ResourceGroup> statefulSets,
        InformerEventSource<Deployment, ResourceGroup> deployments,
        InformerEventSource<ReplicaSet, ResourceGroup> replicaSets) {

    static WorkloadInformers of(EventSourceContext<ResourceGroup> context, Settings settings) {
        return new WorkloadInformers(source(StatefulSet.class, context, settings),
                source(Deployment.class, context, settings), source(ReplicaSet.class, context, settings));
    }

    private static <T extends HasMetadata> InformerEventSource<T, ResourceGroup> source(Class<T> kind,
            EventSourceContext<ResourceGroup> context, Settings settings) {
        return new InformerEventSource<>(InformerStores.listening(kind)
                .withName(kind.getSimpleName()).withOnAddFilter(_ -> false)
                .withOnUpdateFilter((next, before) -> !Objects.equals(next.getMetadata().getGeneration(),
                        before.getMetadata().getGeneration()))
                .withSecondaryToPrimaryMapper(w -> PodTemplates.group(w)
                        .map(g -> Set.of(new ResourceID(g, w.getMetadata().getNamespace()))).orElse(Set.of()))
                .withNamespacesInheritedFromController().withItemStore(InformerStores.workloads(settings)).build(),
                context);
    }

    List<EventSource<?, ResourceGroup>> sources() { return List.of(statefulSets, deployments, replicaSets); }

    /** Empty for one that makes no pods of a group, and for kinds that are not listened to. */
    <T extends HasMetadata> Optional<T> told(Class<T> kind, String namespace, String name) {
        var id = new ResourceID(name, namespace);
        return Stream.of(statefulSets, deployments, replicaSets).filter(s -> s.resourceType().equals(kind))
                .flatMap(s -> s.get(id).stream()).filter(w -> PodTemplates.group(w).isPresent()).map(kind::cast)
                .findFirst();
    }

    /** A ReplicaSet has its Deployment. */
    List<HasMetadata> told(String namespace, String group) {
        return Stream.of(statefulSets, deployments).flatMap(s -> s.list(namespace)).map(HasMetadata.class::cast)
                .filter(w -> PodTemplates.group(w).equals(Optional.of(group))).toList();
    }
}
