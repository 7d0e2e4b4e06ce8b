package io.quorate.admission;

import com.fasterxml.jackson.databind.node.ArrayNode;
import java.util.List;

/**
 * What makes the kubelet ask the node's agent before it starts a pod: the same as the chart's MutatingAdmissionPolicy
 * {@code quorate-votes} does.
 */
final class VotesPatch {

    private static final String VOLUME = "quorate-votes";
    private static final String VOLUMES = "/spec/volumes";

    private VotesPatch() {}

    /** Adds it to a patch. The processes of a virtual machine are not halted with their control group: there it adds nothing. */
    static void addTo(ArrayNode patch, NewPod.Spec spec) {
        if (!spec.nodeName().isEmpty() || !spec.runtimeClassName().isEmpty() || !spec.os().name().equals("linux")) {
            return;
        }
        if (!containsAgentVolume(spec.volumes())) {
            if (spec.volumes().isEmpty()) {
                GatePatch.add(patch, VOLUMES).putArray("value");
            }
            GatePatch.add(patch, VOLUMES + "/-").putObject("value").put("name", VOLUME).putObject("csi").put("driver",
                    "quorate.io");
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

    private static boolean containsAgentVolume(List<NewPod.Named> all) { return all.contains(new NewPod.Named(VOLUME)); }
}
