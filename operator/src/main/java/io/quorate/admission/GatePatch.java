package io.quorate.admission;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.v1alpha1.Names;
import java.util.List;

/**
 * Builds the JSON Patch that adds Quorate's scheduling gate to a new pod, and the tolerations that keep Kubernetes from
 * evicting the pod from a not-ready or unreachable node. It must match the chart's MutatingAdmissionPolicy
 * {@code quorate-gate}.
 */
final class GatePatch {

    private static final String GATES = "/spec/schedulingGates";
    private static final String TOLERATIONS = "/spec/tolerations";

    private GatePatch() {}

    /**
     * Returns the patch. It is empty for a pod that sets {@code nodeName} and is no copy, which the chart's validating policies
     * reject.
     */
    static ArrayNode of(NewPod pod) {
        var patch = JsonNodeFactory.instance.arrayNode();
        var spec = pod.spec();
        if (spec.nodeName().isEmpty() || pod.isCopy()) {
            CopyPatch.addTo(patch, pod);
            addGate(spec.schedulingGates(), patch);
            addTolerations(spec.tolerations(), patch);
        }
        return patch;
    }

    private static void addGate(List<NewPod.Named> gates, ArrayNode patch) {
        if (gates.isEmpty()) {
            add(patch, GATES).putArray("value").addObject().put("name", Names.GATE);
        } else if (gates.stream().noneMatch(g -> g.name().equals(Names.GATE))) {
            add(patch, GATES + "/-").putObject("value").put("name", Names.GATE);
        }
    }

    /**
     * The first toleration that matches a taint decides. Quorate's tolerations are therefore inserted first, and the
     * pod's own for these taints, such as the default ones of 300 s, are removed.
     */
    private static void addTolerations(List<NewPod.Toleration> tolerations, ArrayNode patch) {
        if (tolerations.isEmpty()) {
            add(patch, TOLERATIONS).putArray("value");
        }
        for (var i = tolerations.size() - 1; i >= 0; i--) {
            if (tolerations.get(i).effect().equals("NoExecute")
                    && Names.LOST_NODE_TAINTS.contains(tolerations.get(i).key())) {
                patch.addObject().put("op", "remove").put("path", TOLERATIONS + "/" + i);
            }
        }
        for (var key : Names.LOST_NODE_TAINTS) {
            add(patch, TOLERATIONS + "/0").putObject("value").put("key", key).put("operator", "Exists").put("effect",
                    "NoExecute");
        }
    }

    static ObjectNode add(ArrayNode patch, String path) {
        return patch.addObject().put("op", "add").put("path", path);
    }
}
