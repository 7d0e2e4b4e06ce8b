package io.quorate.watch;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.CSINode;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.config.Settings;
import java.util.function.Consumer;

/** The informers for what the volumes of groups depend on: the claims, and the CSI drivers of each node. */
record StorageInformers(InformerEventSource<PersistentVolumeClaim, ResourceGroup> claims,
        InformerEventSource<CSINode, ResourceGroup> csiNodes) {

    static StorageInformers of(EventSourceContext<ResourceGroup> context, Settings settings,
            Consumer<CacheEvent<PersistentVolumeClaim>> onClaim, Consumer<CacheEvent<CSINode>> onCsiNode) {
        return new StorageInformers(
                new CacheEventSource<>(InformerStores.namespaced(PersistentVolumeClaim.class, "claims", settings),
                        context, onClaim),
                new CacheEventSource<>(InformerStores.clusterScoped(CSINode.class, "csinodes"), context, onCsiNode));
    }
}
