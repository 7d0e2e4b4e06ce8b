package io.quorate.admission;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.quorate.port.objects.AgentCsiDriver;
import java.util.List;

/**
 * Builds the JSON Patch that adds the agent's inline CSI volume to a new pod. The kubelet must ask the agent to mount
 * the volume, so the agent can delay the pod's start until the node has the quorum lease. The patch must match the
 * chart's MutatingAdmissionPolicy {@code quorate-votes}.
 */
final class VotesPatch {

    private static final String VOLUME = AgentCsiDriver.VOLUME_NAME;
    private static final String VOLUMES = "/spec/volumes";

    private VotesPatch() {}

    /**
     * Appends the operations to a patch. Nothing is added for a pod that sets {@code nodeName}, does not run on Linux,
     * or has a RuntimeClass. Freezing a cgroup may not stop a sandbox that is a virtual machine.
     */
    static void addTo(ArrayNode patch, NewPod.Spec spec) {
        if (!spec.nodeName().isEmpty() || !spec.runtimeClassName().isEmpty() || !spec.runsOnLinux()) {
            return;
        }
        if (!containsAgentVolume(spec.volumes())) {
            if (spec.volumes().isEmpty()) {
                GatePatch.add(patch, VOLUMES).putArray("value");
            }
            GatePatch.add(patch, VOLUMES + "/-").putObject("value").put("name", VOLUME).putObject("csi").put("driver",
                    AgentCsiDriver.NAME);
        }
        for (var i = 0; i < spec.containers().size(); i++) {
            var mounts = spec.containers().get(i).volumeMounts();
            if (!containsAgentVolume(mounts)) {
                var path = "/spec/containers/" + i + "/volumeMounts";
                if (mounts.isEmpty()) {
                    GatePatch.add(patch, path).putArray("value");
                }
                GatePatch.add(patch, path + "/-").putObject("value").put("name", VOLUME)
                        .put("mountPath", "/run/quorate").put("readOnly", true);
            }
        }
    }

    private static boolean containsAgentVolume(List<NewPod.Named> entries) {
        return entries.contains(new NewPod.Named(VOLUME));
    }
}
