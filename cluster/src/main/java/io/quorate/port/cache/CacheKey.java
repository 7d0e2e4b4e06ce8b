package io.quorate.port.cache;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.Relocation;
import io.quorate.api.v1alpha1.ResourceGroup;
import java.util.Set;

/**
 * Identifies one get or list request.
 *
 * @param namespace null for a cluster-scoped kind
 * @param selector the name of the object, or the arguments of the list request
 */
record CacheKey(Class<?> kind, String namespace, Object selector) {

    private static final Set<Class<?>> WATCHED_KINDS = Set.of(ResourceGroup.class, ConfigMap.class, Pod.class,
            Node.class, NodeFence.class, FencingMethod.class, Relocation.class);
    private static final Set<Class<?>> WORKLOAD_KINDS = Set.of(StatefulSet.class, Deployment.class, ReplicaSet.class);

    static CacheKey of(HasMetadata object) {
        return new CacheKey(object.getClass(), object.getMetadata().getNamespace(), object.getMetadata().getName());
    }

    boolean is(Class<?> other) { return kind.equals(other); }

    /** Returns whether the kind has an informer and is not a workload kind. */
    boolean isWatched() {
        return WATCHED_KINDS.contains(kind);
    }

    /** Returns whether the kind has an informer. Workload informers hold only workloads whose pod template names a group. */
    boolean hasInformer() {
        return isWatched() || WORKLOAD_KINDS.contains(kind);
    }
}
