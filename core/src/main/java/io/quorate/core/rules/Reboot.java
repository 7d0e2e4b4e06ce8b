package io.quorate.core.rules;

import io.quorate.core.owners.Situation;
import io.quorate.core.record.Instance;
import io.quorate.core.record.Lists;
import io.quorate.core.record.Workload;
import io.quorate.core.state.ObservedContainer;
import io.quorate.core.state.ObservedPod;
import java.util.Set;

/**
 * After a reboot, the kubelet tries to mount the agent's volume before the agent has started, and then backs off for up to two minutes.
 * Nothing can end that back-off, but it applies only to that pod.
 */
final class Reboot {

    /** These controllers replace a deleted pod at once. A Job would count it as a failure. */
    private static final Set<String> REPLACING_KINDS = Set.of("StatefulSet", "Deployment");

    private Reboot() {}

    /** Returns whether the node's agent is back and could admit the pod, but the kubelet has not asked it to. */
    static boolean awaitsMountRetry(Situation s, Instance instance, ObservedPod pod) {
        var agents = s.state().agents();
        return isDownSinceBoot(instance, pod) && s.state().surroundings().podsWithAgentVolume().contains(pod.uid())
                && !agents.availability().unavailable().containsKey(instance.node())
                && agents.pods().unrequested().contains(pod.uid()) && (s.holdsVotes() || !s.record().guards(instance))
                && s.state().workload(instance.resource()) instanceof Workload.Valid workload
                && REPLACING_KINDS.contains(workload.kind())
                && StartBlockers.refusal(s).isEmpty() && StartBlockers.serves(s, instance.node())
                && s.state().surroundings().refusing().isEmpty();
    }

    /** When the record notes a reboot, it also counts the restarts that the reboot is going to cause. */
    private static boolean isDownSinceBoot(Instance instance, ObservedPod pod) {
        return instance.readyAt().isPresent() && pod.restarts() < instance.restarts()
                && !Lists.any(pod.containers(), c -> c.state() == ObservedContainer.State.RUNNING);
    }
}
