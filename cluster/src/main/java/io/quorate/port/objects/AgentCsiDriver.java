package io.quorate.port.objects;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.quorate.port.AdmissionApi;
import java.util.Optional;

/**
 * The chart's CSIDriver, which the node agent implements. A pod with an inline volume of this driver cannot start until the
 * agent on its node has published the volume. New pods get the volume only once the CSIDriver is annotated, which happens when
 * the first agent connects. In a cluster that has never run an agent, no pod waits for one.
 */
public final class AgentCsiDriver {

    public static final String NAME = "quorate.io";
    public static final String VOLUME_NAME = "quorate-votes";
    /** The admission policy quorate-votes reads this annotation too. */
    private static final String ANNOTATION = "quorate.io/agents";
    private static final String ENABLED = "heard";

    private AgentCsiDriver() {}

    /** Returns whether new pods get the agent volume. */
    public static boolean isEnabled(AdmissionApi api) {
        return api.csiDriver(NAME).map(d -> d.getMetadata().getAnnotations())
                .filter(a -> ENABLED.equals(a.get(ANNOTATION))).isPresent();
    }

    /** Makes new pods get the agent volume. This is called whenever an agent starts, so the annotation usually exists already. */
    public static void enable(AdmissionApi api) {
        if (!isEnabled(api)) {
            api.annotateCsiDriver(NAME, ANNOTATION, ENABLED);
        }
    }

    /** Returns whether the pod has the agent volume, and therefore starts only with the agent on its node. */
    public static boolean hasAgentVolume(Pod pod) {
        return pod.getSpec().getVolumes().stream().anyMatch(AgentCsiDriver::isAgentVolume);
    }

    /** The kubelet ignores a volume that no container mounts. Admission always adds the mount, under the volume's usual name. */
    public static boolean mountsAgentVolume(Pod pod) {
        return pod.getSpec().getVolumes().stream().anyMatch(v -> isAgentVolume(v) && VOLUME_NAME.equals(v.getName()))
                && pod.getSpec().getContainers().stream().flatMap(c -> c.getVolumeMounts().stream())
                        .anyMatch(AgentCsiDriver::isAgentMount);
    }

    static boolean isAgentMount(VolumeMount mount) { return VOLUME_NAME.equals(mount.getName()); }

    public static boolean isAgentVolume(Volume volume) {
        return Optional.ofNullable(volume.getCsi()).filter(c -> NAME.equals(c.getDriver())).isPresent();
    }
}
