package io.quorate.admission;

import java.util.List;
import java.util.Objects;

/** Of a pod that is about to be created, what the gate and its node's agent depend on; absent is empty. */
record NewPod(Spec spec) {

    NewPod {
        Objects.requireNonNull(spec, "the pod has no spec");
    }

    record Spec(String nodeName, List<Named> schedulingGates, List<Toleration> tolerations, List<Named> volumes,
            List<Container> containers, String runtimeClassName, Named os) {

        Spec {
            nodeName = Objects.requireNonNullElse(nodeName, "");
            schedulingGates = orEmpty(schedulingGates);
            tolerations = orEmpty(tolerations);
            volumes = orEmpty(volumes);
            containers = orEmpty(containers);
            runtimeClassName = Objects.requireNonNullElse(runtimeClassName, "");
            os = Objects.requireNonNullElse(os, new Named("linux"));
        }
    }

    /** A gate, a volume, a volume's mount, an operating system. */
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
