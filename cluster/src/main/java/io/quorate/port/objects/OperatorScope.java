package io.quorate.port.objects;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.quorate.api.v1alpha1.Names;
import java.util.Optional;

/** Which of several operators in a cluster looks after a NodeFence or FencingMethod. */
public final class OperatorScope {

    private OperatorScope() {}

    /** Whether it is the one of this namespace: an object that names none is for all of them. */
    public static boolean isManagedBy(String namespace, HasMetadata object) {
        return Optional.ofNullable(object.getMetadata().getLabels()).map(l -> l.get(Names.OPERATOR_LABEL))
                .filter(n -> !n.equals(namespace)).isEmpty();
    }
}
