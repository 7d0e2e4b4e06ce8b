package io.quorate.core.state;

import java.util.List;
import java.util.Map;

/**
 * What freezing the cgroup of a pod does not stop. The keys are pod UIDs.
 *
 * @param sharedVolumes a volume of the pod that can receive late writes
 * @param hostPaths the node's paths that the pod may write, through hostPath and local volumes. Only the node knows what is mounted there
 * @param runtimeClasses the RuntimeClass of a stored pod, whose sandbox may run outside the cgroup. A webhook can set it after the pod has
 *     received the agent's volume
 */
public record FreezeLimits(Map<String, SharedVolume> sharedVolumes, Map<String, List<String>> hostPaths,
        Map<String, String> runtimeClasses) {

    public static final FreezeLimits NONE = new FreezeLimits(Map.of(), Map.of(), Map.of());

    /**
     * @param reason a clause that names the volume and says why it is shared
     * @param certain false if the volume may still turn out to be exclusive, for example once it is bound and attached
     */
    public record SharedVolume(String reason, boolean certain) {}

    public FreezeLimits {
        sharedVolumes = Map.copyOf(sharedVolumes);
        hostPaths = Map.copyOf(hostPaths);
        runtimeClasses = Map.copyOf(runtimeClasses);
    }

    public boolean stopsProcessesOf(String podUid) { return !runtimeClasses.containsKey(podUid); }
}
