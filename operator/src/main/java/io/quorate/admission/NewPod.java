package io.quorate.admission;

import io.fabric8.kubernetes.api.model.Affinity;
import io.quorate.api.v1alpha1.Names;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The fields of a new pod that {@link GatePatch} and {@link VotesPatch} read. An absent field is read as empty, and an
 * absent {@code os} as Linux. The component names are the JSON keys of a Pod.
 */
record NewPod(Metadata metadata, Spec spec) {

    NewPod {
        metadata = Objects.requireNonNullElse(metadata, new Metadata(null, null));
        Objects.requireNonNull(spec, "The field request.object.spec is missing");
    }

    /** Returns whether this is the copy of a pod that Quorate had admitted, for example from a backup. */
    boolean isCopy() {
        return metadata.annotations().containsKey(Names.EPOCH);
    }

    record Metadata(List<String> finalizers, Map<String, String> annotations) {
        Metadata {
            finalizers = orEmpty(finalizers);
            annotations = Objects.requireNonNullElse(annotations, Map.of());
        }
    }

    record Spec(String nodeName, List<Named> schedulingGates, List<Toleration> tolerations, List<Named> volumes,
            List<Container> containers, String runtimeClassName, Named os, Map<String, String> nodeSelector,
            Affinity affinity) {

        Spec {
            nodeName = Objects.requireNonNullElse(nodeName, "");
            schedulingGates = orEmpty(schedulingGates);
            tolerations = orEmpty(tolerations);
            volumes = orEmpty(volumes);
            containers = orEmpty(containers);
            runtimeClassName = Objects.requireNonNullElse(runtimeClassName, "");
            os = Objects.requireNonNullElse(os, new Named("linux"));
            nodeSelector = Objects.requireNonNullElse(nodeSelector, Map.of());
        }

        /** Many Windows pods only select their nodes, and do not set {@code os}. */
        boolean runsOnLinux() {
            return os.name().equals("linux") && "linux".equals(nodeSelector.getOrDefault("kubernetes.io/os", "linux"));
        }
    }

    /**
     * Any object of which only the name matters: a scheduling gate, a volume, a volume mount or the operating system.
     */
    record Named(String name) {

        Named {
            name = Objects.requireNonNullElse(name, "");
        }
    }

    record Container(List<Named> volumeMounts) {

        Container {
            volumeMounts = orEmpty(volumeMounts);
        }
    }

    record Toleration(String key, String effect) {

        Toleration {
            key = Objects.requireNonNullElse(key, "");
            effect = Objects.requireNonNullElse(effect, "");
        }
    }

    private static <T> List<T> orEmpty(List<T> list) { return list == null ? List.of() : List.copyOf(list); }
}
