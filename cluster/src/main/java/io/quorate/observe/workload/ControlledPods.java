package io.quorate.observe.workload;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.quorate.api.v1alpha1.Names;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Judges the pods of a controller that Quorate cannot require to create one pod at a time. */
final class ControlledPods {
    /** A pod that has passed the gate stays, then one that is being admitted. Of the others, the newest has the current template. */
    private static final Comparator<Pod> PRECEDENCE = Comparator.<Pod, Boolean>comparing(p -> !PodReading.gated(p))
            .thenComparing(p -> p.getMetadata().getFinalizers().contains(Names.STOP_PROOF))
            .thenComparing(p -> String.valueOf(p.getMetadata().getCreationTimestamp()))
            .thenComparing(p -> p.getMetadata().getName());

    private ControlledPods() {}

    /** Returns why each pod but one has to wait at the gate, by UID. */
    static Map<String, String> surplus(WorkloadReading.Controller controller, List<Pod> pods) {
        var live = pods.stream().filter(p -> p.getMetadata().getDeletionTimestamp() == null)
                .filter(p -> Stream.of("Succeeded", "Failed")
                        .noneMatch(phase -> phase.equals(p.getStatus().getPhase())))
                .sorted(PRECEDENCE.reversed()).toList();
        return live.stream().skip(1).filter(PodReading::gated).collect(Collectors.toMap(p -> p.getMetadata().getUid(),
                _ -> controller.words() + " also has the pod " + live.getFirst().getMetadata().getName()
                        + ", and only one may run; configure it"
                        + " to keep one pod, and to delete the old pod before it waits for a new one (no surge, no live migration)"));
    }

    /** Controllers add a label such as {@code rollouts-pod-template-hash} to the selector of each revision. */
    static Map<String, String> selectorOfAllRevisions(ReplicaSet set) {
        return Optional.ofNullable(set.getSpec().getSelector()).map(LabelSelector::getMatchLabels).orElse(Map.of())
                .entrySet().stream()
                .filter(label -> !label.getKey().endsWith("-hash"))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    static Set<String> containers(Pod pod) {
        return pod.getSpec().getContainers().stream().map(Container::getName).collect(Collectors.toSet());
    }
}
