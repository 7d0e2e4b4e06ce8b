package io.quorate.port.snapshot;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;

/** Where a {@link ClusterSnapshot} gets its objects. */
public interface ObjectSource {

    /** Lists the objects of all namespaces. Of ConfigMaps, only Quorate's records are needed. */
    <T extends HasMetadata> List<T> list(Class<T> kind);

    /** Reads an object that a group refers to in {@code spec.resources}. */
    Optional<GenericKubernetesResource> object(String apiVersion, String kind, String namespace, String name);
}
