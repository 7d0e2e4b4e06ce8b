package io.quorate.core.state;

import java.util.Map;

/**
 * What freezing the cgroup of a pod does not stop. The keys are pod UIDs.
 *
 * @param sharedVolumes which of the pod's volumes can receive late writes, and why
 * @param runtimeClasses the RuntimeClass of a stored pod, whose sandbox may run outside the cgroup. A webhook can set it after the pod has
 *     received the agent's volume
 */
public record FreezeLimits(Map<String, String> sharedVolumes, Map<String, String> runtimeClasses) {

    public static final FreezeLimits NONE = new FreezeLimits(Map.of(), Map.of());

    public FreezeLimits {
        sharedVolumes = Map.copyOf(sharedVolumes);
        runtimeClasses = Map.copyOf(runtimeClasses);
    }

    public boolean stopsProcessesOf(String podUid) { return !runtimeClasses.containsKey(podUid); }
}
