package io.quorate.watch;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.function.Consumer;

/** Starts fabric8 informers for the kinds that are watched outside of a JOSDK controller. */
final class PlainInformers {

    private PlainInformers() {}

    /** Starts an informer that retries after every error. The caller closes it. */
    static <T extends HasMetadata> SharedIndexInformer<T> start(Informable<T> objects,
            Consumer<CacheEvent<T>> handler) {
        var informer = objects.withLimit(InformerStores.PAGE_SIZE).runnableInformer(0)
                .itemStore(InformerStores.trimming()).exceptionHandler((started, error) -> true)
                .addEventHandler(new ResourceEventHandler<T>() {
                    @Override
                    public void onAdd(T object) { handler.accept(CacheEvent.added(object)); }

                    @Override
                    public void onUpdate(T before, T after) { handler.accept(CacheEvent.updated(before, after)); }

                    @Override
                    public void onDelete(T object, boolean finalStateUnknown) {
                        handler.accept(CacheEvent.deleted(object));
                    }
                });
        informer.start();
        return informer;
    }
}
