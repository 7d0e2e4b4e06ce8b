package io.quorate.port.objects;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Removes the fields that the operator never reads, because it caches thousands of objects. The managed fields alone are more
 * than half of most objects, and matter only for a pod's phase. Objects are modified in place.
 */
public final class ObjectTrimmer {

    private ObjectTrimmer() {}

    /** Trims an API response, which may be an object or a collection of objects. Other values are returned unchanged. */
    public static <T> T trimResponse(T response) {
        switch (response) {
            case HasMetadata object -> trim(object);
            case Collection<?> all -> all.forEach(ObjectTrimmer::trimResponse);
            case null, default -> {
            }
        }
        return response;
    }

    public static <R extends HasMetadata> R trim(R object) {
        object.getMetadata().setManagedFields(object instanceof Pod pod ? StatusWriters.trimmed(pod) : null);
        if (object instanceof Node node && node.getStatus() != null) {
            trimFields(node.getStatus());
        }
        if (object instanceof PersistentVolumeClaim && object.getMetadata().getAnnotations() != null) {
            object.getMetadata().setAnnotations(object.getMetadata().getAnnotations().entrySet().stream()
                    .filter(annotation -> annotation.getKey().equals(ClaimedVolumes.SELECTED_NODE))
                    .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
        }
        if (object instanceof Pod pod && pod.getSpec() != null) {
            trimFields(pod.getSpec());
        }
        PodTemplates.of(object).filter(t -> t.getSpec() != null).ifPresent(template -> {
            // A Deployment's template describes its next pod, so those of its many ReplicaSets are not needed.
            if (PodTemplates.group(object).isEmpty() || object instanceof ReplicaSet) {
                template.setSpec(null);
            } else {
                trimFields(template.getSpec());
            }
        });
        return object;
    }

    /** Removes the annotations of an object, and the values of a ConfigMap. */
    public static <R extends HasMetadata> R withoutContent(R object) {
        object.getMetadata().setAnnotations(null);
        if (object instanceof ConfigMap map) {
            Stream.of(map.getData(), map.getBinaryData()).filter(Objects::nonNull)
                    .forEach(data -> data.replaceAll((_, _) -> ""));
        }
        return object;
    }

    /** The list of images is the largest part of a Node. */
    private static void trimFields(NodeStatus status) {
        status.setImages(null);
        status.setRuntimeHandlers(null);
        status.setVolumesAttached(null);
        status.setVolumesInUse(null);
    }

    /** Keeps the fields that matter for scheduling, shared storage and the preflight check, and drops those that describe how the containers run. */
    private static void trimFields(PodSpec spec) {
        spec.setVolumes(spec.getVolumes().stream().filter(v -> !UnsharedVolumes.isUnshared(v, spec) || hasDependency(v))
                .toList());
        Stream.of(spec.getInitContainers(), spec.getContainers()).flatMap(List::stream)
                .forEach(container -> trimFields(container, spec.getVolumes()));
    }

    private static boolean hasDependency(Volume volume) {
        return volume.getCsi() != null || volume.getEphemeral() != null
                || ConfigMapUse.of(volume).findAny().isPresent();
    }

    private static void trimFields(Container container, List<Volume> volumes) {
        container.setEnv(container.getEnv().stream().filter(variable -> ConfigMapUse.of(variable).findAny().isPresent())
                .toList());
        container.setEnvFrom(container.getEnvFrom().stream()
                .filter(source -> ConfigMapUse.of(source).findAny().isPresent()).toList());
        container.setCommand(List.of());
        container.setArgs(List.of());
        container.setPorts(container.getPorts().stream().filter(p -> p.getHostPort() != null).toList());
        container.setVolumeMounts(container.getVolumeMounts().stream()
                .filter(mount -> AgentCsiDriver.isAgentMount(mount)
                        || volumes.stream().anyMatch(v -> UnsharedVolumes.isWritable(mount, v)))
                .toList());
        container.setLivenessProbe(null);
        container.setReadinessProbe(null);
        container.setStartupProbe(null);
        container.setLifecycle(null);
        container.setSecurityContext(null);
    }
}
