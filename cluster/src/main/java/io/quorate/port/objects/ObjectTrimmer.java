package io.quorate.port.objects;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Objects without what nobody here asks for: of thousands the operator remembers the last answer. Who wrote which field is more
 * than half of most, and matters for a pod's phase alone.
 */
public final class ObjectTrimmer {

    private ObjectTrimmer() {}

    /** What the API server has answered: an object, several, or something else. */
    public static <T> T trimResponse(T answer) {
        switch (answer) {
            case HasMetadata object -> trim(object);
            case Collection<?> all -> all.forEach(ObjectTrimmer::trimResponse);
            case null, default -> {
            }
        }
        return answer;
    }

    public static <R extends HasMetadata> R trim(R object) {
        object.getMetadata().setManagedFields(object instanceof Pod pod ? StatusWriters.trimmed(pod) : null);
        if (object instanceof Node node && node.getStatus() != null) {
            reduce(node.getStatus());
        }
        if (object instanceof Pod pod && pod.getSpec() != null) {
            reduce(pod.getSpec());
        }
        // What a workload runs is nothing to this operator; only whose pods they are.
        PodTemplates.of(object).ifPresent(t -> t.setSpec(null));
        return object;
    }

    /** The images that a node has are most of it. */
    private static void reduce(NodeStatus status) {
        status.setImages(null);
        status.setRuntimeHandlers(null);
        status.setVolumesAttached(null);
        status.setVolumesInUse(null);
    }

    /** What it asks of its node is left, not what it does there. */
    private static void reduce(PodSpec spec) {
        spec.setVolumes(spec.getVolumes().stream().filter(v -> !UnsharedVolumes.isUnshared(v)).toList());
        Stream.of(spec.getInitContainers(), spec.getContainers()).flatMap(List::stream).forEach(ObjectTrimmer::reduce);
    }

    private static void reduce(Container container) {
        container.setEnv(List.of());
        container.setEnvFrom(List.of());
        container.setCommand(List.of());
        container.setArgs(List.of());
        container.setPorts(List.of());
        container.setVolumeMounts(List.of());
        container.setLivenessProbe(null);
        container.setReadinessProbe(null);
        container.setStartupProbe(null);
        container.setLifecycle(null);
        container.setSecurityContext(null);
    }
}
