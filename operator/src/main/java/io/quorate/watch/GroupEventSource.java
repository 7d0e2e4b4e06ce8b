package io.quorate.watch;

import io.javaoperatorsdk.operator.processing.event.source.ResourceEventAware;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import io.quorate.api.v1alpha1.ResourceGroup;
import java.util.function.Consumer;

/**
 * The entry to the group controller's work queue. It also receives the events of the controller's own informer, so that a
 * change to one group can enqueue other groups without a second watch and a second cache.
 */
final class GroupEventSource extends SimpleInboundEventSource<ResourceGroup>
        implements
            ResourceEventAware<ResourceGroup> {

    private final Consumer<CacheEvent<ResourceGroup>> handler;

    GroupEventSource(Consumer<CacheEvent<ResourceGroup>> handler) {
        super("triggers");
        this.handler = handler;
    }

    @Override
    public void onResourceCreated(ResourceGroup group) { handler.accept(CacheEvent.added(group)); }

    @Override
    public void onResourceUpdated(ResourceGroup after, ResourceGroup before) {
        handler.accept(CacheEvent.updated(before, after));
    }

    @Override
    public void onResourceDeleted(ResourceGroup group) { handler.accept(CacheEvent.deleted(group)); }
}
