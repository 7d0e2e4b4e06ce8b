package io.quorate.watch;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.informers.cache.ItemStore;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.processing.event.source.informer.TransformingItemStore;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.config.Settings;
import io.quorate.port.objects.ObjectTrimmer;
import io.quorate.port.objects.PodTemplates;
import java.util.function.UnaryOperator;

/** What is kept of objects that are listened to. */
public final class InformerStores {

    /** So many come at once when the operator begins to listen: as a whole they would need several times what is kept. */
    public static final long PAGE = 250;

    private InformerStores() {}

    /** Begins to say how a kind is listened to for groups. */
    static <R extends HasMetadata> InformerEventSourceConfiguration.Builder<R> listening(Class<R> kind) {
        return InformerEventSourceConfiguration.from(kind, ResourceGroup.class).withInformerListLimit(PAGE);
    }

    /** For kinds that are listened to in each namespace apart; null, the framework's own, where there are several. */
    public static <R extends HasMetadata> ItemStore<R> store(Settings settings) {
        return store(settings, ObjectTrimmer::trim);
    }

    /** Of those without a group it is enough to know that they are there. */
    static <R extends HasMetadata> ItemStore<R> workloads(Settings settings) {
        return store(settings, w -> PodTemplates.group(w).isPresent() ? ObjectTrimmer.trim(w) : bare(w));
    }

    private static <R extends HasMetadata> ItemStore<R> store(Settings settings, UnaryOperator<R> reduced) {
        return settings.watched().size() > 1 ? null : new TransformingItemStore<>(reduced);
    }

    private static <R extends HasMetadata> R bare(R object) {
        var meta = object.getMetadata();
        object.setMetadata(new ObjectMetaBuilder().withNamespace(meta.getNamespace()).withName(meta.getName())
                .withUid(meta.getUid()).withResourceVersion(meta.getResourceVersion())
                .withGeneration(meta.getGeneration()).build());
        return ObjectTrimmer.trim(object);
    }

    static <R extends HasMetadata> ItemStore<R> store() {
        return new TransformingItemStore<>(ObjectTrimmer::trim);
    }
}
