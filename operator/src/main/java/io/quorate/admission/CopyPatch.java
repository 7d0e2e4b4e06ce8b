package io.quorate.admission;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.quorate.api.v1alpha1.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Removes from a new pod what Quorate and the scheduler had set on the pod that it was copied from, so that a restored pod waits at
 * the gate like any other. It must match the chart's MutatingAdmissionPolicy {@code quorate-gate}.
 */
final class CopyPatch {

    private static final String REQUIRED = "/spec/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution";

    private CopyPatch() {}

    static void addTo(ArrayNode patch, NewPod pod) {
        var paths = new ArrayList<>(pod.isCopy() ? pins(pod.spec()) : List.of());
        if (!pod.spec().nodeName().isEmpty()) {
            paths.add("/spec/nodeName");
        }
        var finalizer = pod.metadata().finalizers().indexOf(Names.STOP_PROOF);
        if (finalizer >= 0) {
            paths.add("/metadata/finalizers/" + finalizer);
        }
        Stream.of(Names.EPOCH, Names.GROUP_UID, Names.RECORD_UID).filter(pod.metadata().annotations()::containsKey)
                .forEach(key -> paths.add("/metadata/annotations/" + key.replace("/", "~1")));
        paths.forEach(path -> patch.addObject().put("op", "remove").put("path", path));
    }

    /** Opening the gate appends the pin to each term, or creates the only term. An empty term would match no node. */
    private static List<String> pins(NewPod.Spec spec) {
        var terms = Optional.ofNullable(spec.affinity()).map(Affinity::getNodeAffinity)
                .map(NodeAffinity::getRequiredDuringSchedulingIgnoredDuringExecution)
                .map(NodeSelector::getNodeSelectorTerms).orElse(List.of());
        var paths = new ArrayList<String>();
        for (var i = 0; i < terms.size(); i++) {
            var fields = terms.get(i).getMatchFields();
            if (!fields.isEmpty() && "In".equals(fields.getLast().getOperator())) {
                if (fields.size() == 1 && terms.get(i).getMatchExpressions().isEmpty()) {
                    return List.of(REQUIRED);
                }
                paths.add(REQUIRED + "/nodeSelectorTerms/" + i + "/matchFields/" + (fields.size() - 1));
            }
        }
        return paths;
    }
}
