package io.quorate.watch;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.quorate.api.v1alpha1.ResourceGroup;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A JOSDK informer that passes each event to a handler. JOSDK's own mapper from secondary to primary resources sees only
 * the new version of an object, and so cannot tell which group the object belonged to before an update.
 */
final class CacheEventSource<R extends HasMetadata> extends InformerEventSource<R, ResourceGroup> {

    private final Consumer<CacheEvent<R>> handler;

    CacheEventSource(InformerEventSourceConfiguration.Builder<R> configuration,
            EventSourceContext<ResourceGroup> context, Consumer<CacheEvent<R>> handler) {
        super(configuration.withSecondaryToPrimaryMapper(_ -> Set.of()).build(), context);
        this.handler = handler;
    }

    @Override
    public void onAdd(R object) {
        super.onAdd(object);
        handler.accept(CacheEvent.added(object));
    }

    @Override
    public void onUpdate(R before, R after) {
        super.onUpdate(before, after);
        handler.accept(CacheEvent.updated(before, after));
    }

    @Override
    public void onDelete(R object, boolean finalStateUnknown) {
        super.onDelete(object, finalStateUnknown);
        handler.accept(CacheEvent.deleted(object));
    }
}
