package io.quorate.port.objects;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.quorate.port.AdmissionApi;
import java.util.Optional;

/**
 * The chart's CSIDriver: by a volume of this kind a pod waits for its node's agent. New pods get one once it says that agents are
 * there; so where a cluster runs none of them, no pod waits.
 */
public final class AgentCsiDriver {

    private static final String NAME = "quorate.io";
    /** The policy quorate-votes looks at it, too. */
    private static final String ANNOTATION = "quorate.io/agents";
    private static final String HEARD = "heard";

    private AgentCsiDriver() {}

    /** Whether new pods are to wait for agents. */
    public static boolean isEnabled(AdmissionApi api) {
        return api.csiDriver(NAME).map(d -> d.getMetadata().getAnnotations())
                .filter(a -> HEARD.equals(a.get(ANNOTATION))).isPresent();
    }

    /** An agent was heard: each one that begins anew says so, and mostly that is known. */
    public static void enable(AdmissionApi api) {
        if (!isEnabled(api)) {
            api.annotateCsiDriver(NAME, ANNOTATION, HEARD);
        }
    }

    /** Whether a pod waits for the agent of its node. */
    public static boolean hasAgentVolume(Pod pod) {
        return pod.getSpec().getVolumes().stream().anyMatch(AgentCsiDriver::isAgentVolume);
    }

    public static boolean isAgentVolume(Volume volume) {
        return Optional.ofNullable(volume.getCsi()).filter(c -> NAME.equals(c.getDriver())).isPresent();
    }
}
