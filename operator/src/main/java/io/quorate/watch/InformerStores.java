package io.quorate.watch;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.informers.cache.ItemStore;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.processing.event.source.informer.TransformingItemStore;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.config.Settings;
import io.quorate.port.objects.CompactObjects;
import io.quorate.port.objects.ObjectTrimmer;
import io.quorate.port.objects.PodTemplates;
import java.util.function.UnaryOperator;

/** Configures informers to use little memory: they list in pages, and their item stores trim each object. */
public final class InformerStores {

    /** Objects per page of the initial list. An unpaged list would need several times the memory of the trimmed cache. */
    public static final long PAGE_SIZE = 250;

    private InformerStores() {}

    /** The configuration of an informer that watches the same namespaces as the group controller. */
    static <R extends HasMetadata> InformerEventSourceConfiguration.Builder<R> namespaced(Class<R> kind, String name,
            Settings settings) {
        return paged(kind, name).withNamespacesInheritedFromController().withItemStore(trimming(settings));
    }

    /** The configuration of an informer for a cluster-scoped kind. */
    static <R extends HasMetadata> InformerEventSourceConfiguration.Builder<R> clusterScoped(Class<R> kind,
            String name) {
        return paged(kind, name).withWatchAllNamespaces().withItemStore(trimming());
    }

    private static <R extends HasMetadata> InformerEventSourceConfiguration.Builder<R> paged(Class<R> kind,
            String name) {
        return InformerEventSourceConfiguration.from(kind, ResourceGroup.class).withName(name)
                .withInformerListLimit(PAGE_SIZE);
    }

    /** A trimming store for a single informer. */
    static <R extends HasMetadata> ItemStore<R> trimming() {
        return store(ObjectTrimmer::trim);
    }

    /**
     * A trimming store for a namespaced kind. If several namespaces are watched, this returns null, which selects JOSDK's
     * default store: JOSDK then runs one informer per namespace, and they must not share a store.
     */
    public static <R extends HasMetadata> ItemStore<R> trimming(Settings settings) {
        return transforming(settings, ObjectTrimmer::trim);
    }

    /** Like {@link #trimming(Settings)}, but keeps only the identity of a workload that belongs to no group. */
    static <R extends HasMetadata> ItemStore<R> forWorkloads(Settings settings) {
        return transforming(settings,
                w -> PodTemplates.group(w).isPresent() ? ObjectTrimmer.trim(w) : identityOnly(w));
    }

    private static <R extends HasMetadata> ItemStore<R> transforming(Settings settings, UnaryOperator<R> trim) {
        return settings.watched().size() > 1 ? null : store(trim);
    }

    private static <R extends HasMetadata> ItemStore<R> store(UnaryOperator<R> trim) {
        return new TransformingItemStore<>(object -> CompactObjects.freeze(trim.apply(object)));
    }

    private static <R extends HasMetadata> R identityOnly(R object) {
        var meta = object.getMetadata();
        object.setMetadata(new ObjectMetaBuilder().withNamespace(meta.getNamespace()).withName(meta.getName())
                .withUid(meta.getUid()).withResourceVersion(meta.getResourceVersion())
                .withGeneration(meta.getGeneration()).build());
        return ObjectTrimmer.trim(object);
    }
}
