package io.quorate.observe.workload;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.quorate.api.v1alpha1.Names;
import io.quorate.port.objects.PodTemplates;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Detects a paused or partitioned rollout that would bypass the scheduling gate. Such a workload creates its next pod from the
 * template of the current pod. If that pod was labelled manually, the next pod has no group label, even if the workload's newest
 * template has one.
 */
final class HeldRollout {

    private static final String CONSEQUENCE = ", so its next pod would be created from an older template without the label "
            + Names.GROUP_LABEL + " and start without the scheduling gate; ";

    private HeldRollout() {}

    /**
     * Returns a message if the Deployment is paused on a template without the group label.
     *
     * @param sets the ReplicaSets of the Deployment's pods; consumed only if the Deployment is paused
     */
    static Optional<String> problem(Deployment deployment, Stream<ReplicaSet> sets) {
        var meta = deployment.getMetadata();
        return Boolean.TRUE.equals(deployment.getSpec().getPaused())
                && sets.anyMatch(s -> PodTemplates.group(s).isEmpty())
                        ? Optional.of("Deployment " + meta.getName() + ": spec.paused is true" + CONSEQUENCE
                                + "resume the rollout, which restarts the pod: kubectl -n " + meta.getNamespace()
                                + " rollout resume deployment/" + meta.getName())
                        : Optional.empty();
    }

    /**
     * Returns a message if a partition may hold the StatefulSet on a template without the group label. The operator has no
     * permission to read earlier revisions, but a pod that was gated proves that its template had the label.
     */
    static Optional<String> problem(StatefulSet set, List<Pod> pods) {
        return revision(set).isEmpty() && PodTemplates.partition(set) > 0
                && !pods.stream().allMatch(PodReading::wasGated)
                        ? Optional.of("StatefulSet " + set.getMetadata().getName()
                                + ": spec.updateStrategy.rollingUpdate.partition is " + PodTemplates.partition(set)
                                + CONSEQUENCE
                                + "set updateStrategy: {type: OnDelete, rollingUpdate: null}, which does not restart the pod")
                        : Optional.empty();
    }

    /** Returns the StatefulSet's newest revision, if the status is current and the next pod would use that revision. */
    static Optional<String> revision(StatefulSet set) {
        return Optional.ofNullable(set.getStatus())
                .filter(s -> Objects.equals(s.getObservedGeneration(), set.getMetadata().getGeneration()))
                .filter(s -> PodTemplates.partition(set) == 0
                        || Objects.equals(s.getCurrentRevision(), s.getUpdateRevision()))
                .map(StatefulSetStatus::getUpdateRevision);
    }
}
