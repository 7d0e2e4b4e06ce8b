package io.quorate.reconcile;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.quorate.port.ApiException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells of what keeps an object from being looked after; the framework tries again, and says nothing. */
final class Retried {

    private static final Logger LOG = LoggerFactory.getLogger(Retried.class);

    private Retried() {}

    static <T> T telling(HasMetadata object, Supplier<T> look) {
        var name = object.getMetadata().getNamespace() == null
                ? object.getMetadata().getName()
                : object.getMetadata().getNamespace() + "/" + object.getMetadata().getName();
        try {
            return look.get();
        } catch (ApiException e) {
            LOG.warn("Cannot reconcile {} {}; retrying: {}", object.getKind(), name, e.getMessage());
            throw e;
        } catch (RuntimeException e) {
            LOG.error("Cannot reconcile {} {} because of a bug in Quorate; retrying", object.getKind(), name, e);
            throw e;
        }
    }
}
