package io.quorate.port.snapshot;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Toleration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Repeats what admission has added to a running pod: sidecars, default requests, tolerations and the priority. */
final class AssumedAdmission {

    private AssumedAdmission() {}

    /** Adds to the next pod, which is modified, what only the running pod has. */
    static void complete(PodSpec next, PodSpec running) {
        next.setContainers(merged(next.getContainers(), running.getContainers()));
        next.setInitContainers(merged(next.getInitContainers(), running.getInitContainers()));
        next.setTolerations(Stream.concat(next.getTolerations().stream(),
                running.getTolerations().stream().filter(AssumedAdmission::isBuiltIn)).distinct().toList());
        next.setPriority(running.getPriority());
        next.setOverhead(running.getOverhead());
    }

    /** Any other toleration may have been removed from the template since. */
    private static boolean isBuiltIn(Toleration toleration) {
        return String.valueOf(toleration.getKey()).startsWith("node.kubernetes.io/");
    }

    private static List<Container> merged(List<Container> next, List<Container> running) {
        var byName = new LinkedHashMap<String, Container>();
        running.forEach(container -> byName.put(container.getName(), container));
        next.forEach(container -> byName.merge(container.getName(), container,
                (old, own) -> old.getResources() == null
                        ? own
                        : new ContainerBuilder(own).editOrNewResources().withRequests(old.getResources().getRequests())
                                .addToRequests(own.getResources() == null ? Map.of() : own.getResources().getRequests())
                                .endResources().build()));
        return List.copyOf(byName.values());
    }
}
