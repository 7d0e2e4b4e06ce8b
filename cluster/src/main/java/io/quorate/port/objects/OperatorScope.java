package io.quorate.port.objects;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.quorate.api.v1alpha1.Names;
import java.util.Optional;

/** Decides which operator manages a NodeFence or FencingMethod in a cluster with several installations. */
public final class OperatorScope {

    private OperatorScope() {}

    /** Returns whether the operator in this namespace manages the object. An object without the operator label belongs to all. */
    public static boolean isManagedBy(String namespace, HasMetadata object) {
        return Optional.ofNullable(object.getMetadata().getLabels()).map(l -> l.get(Names.OPERATOR_LABEL))
                .filter(n -> !n.equals(namespace)).isEmpty();
    }
}
