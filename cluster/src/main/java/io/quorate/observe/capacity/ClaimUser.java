package io.quorate.observe.capacity;

import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.observe.workload.PodReading;
import io.quorate.port.objects.ClaimedVolumes;
import java.util.List;

/**
 * A pod that has a PersistentVolumeClaim mounted on its node.
 *
 * @param group the value of its group label, or an empty text
 */
public record ClaimUser(String namespace, String claim, String pod, String group) {

    /** Leaves out the pods that have terminated. */
    public static List<ClaimUser> of(List<Pod> pods) {
        return pods.stream().filter(pod -> !NodeLoads.hasTerminated(pod))
                .flatMap(pod -> ClaimedVolumes.names(pod)
                        .map(claim -> new ClaimUser(pod.getMetadata().getNamespace(), claim,
                                pod.getMetadata().getName(), PodReading.group(pod).orElse(""))))
                .toList();
    }
}
