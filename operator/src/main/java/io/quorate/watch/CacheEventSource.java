package io.quorate.watch;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.quorate.api.v1alpha1.ResourceGroup;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A JOSDK informer that passes each event to a handler. JOSDK's own mapper from secondary to primary resources sees only
 * the new version of an object, and so cannot tell which group the object belonged to before an update.
 *
 * <p>JOSDK's handlers are not called, because they wait for the lock that {@link #start} holds. If the first watch fails, fabric8 waits for
 * the handlers before it watches again, and the start would hang until its timeout of two minutes.
 */
final class CacheEventSource<R extends HasMetadata> extends InformerEventSource<R, ResourceGroup> {

    private static final Logger LOG = LoggerFactory.getLogger(CacheEventSource.class);

    private final Consumer<CacheEvent<R>> handler;
    /** Holds the events until the handler can query this cache. */
    private final Queue<CacheEvent<R>> pending = new ArrayDeque<>();

    CacheEventSource(InformerEventSourceConfiguration.Builder<R> configuration,
            EventSourceContext<ResourceGroup> context, Consumer<CacheEvent<R>> handler) {
        super(configuration.withSecondaryToPrimaryMapper(_ -> Set.of()).build(), context);
        this.handler = handler;
    }

    @Override
    public synchronized void start() {
        super.start();
        deliver();
    }

    private void onEvent(CacheEvent<R> event) {
        synchronized (pending) {
            pending.add(event);
            deliver();
        }
    }

    private void deliver() {
        synchronized (pending) {
            while (isRunning() && !pending.isEmpty()) {
                try {
                    handler.accept(pending.remove());
                } catch (RuntimeException e) {
                    LOG.error("Cannot handle an event of the informer {} because of a bug in Quorate; continuing",
                            name(), e);
                }
            }
        }
    }

    @Override
    public void onAdd(R object) {
        onEvent(CacheEvent.added(object));
    }

    @Override
    public void onUpdate(R before, R after) {
        onEvent(CacheEvent.updated(before, after));
    }

    @Override
    public void onDelete(R object, boolean finalStateUnknown) {
        onEvent(CacheEvent.deleted(object));
    }
}
