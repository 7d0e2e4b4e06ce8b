package io.quorate.observe.workload;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.RollingUpdateStatefulSetStrategy;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.fabric8.kubernetes.api.model.apps.StatefulSetUpdateStrategy;
import io.quorate.api.v1alpha1.Names;
import io.quorate.port.objects.PodTemplates;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * While its rollout is held, a workload makes its next pod from the template of the last. If somebody has labelled that pod by hand, the
 * next one has no label, whatever the workload's template says by now.
 */
final class HeldRollout {

    private static final String UNSEEN = ", so its next pod would come from the template before " + Names.GROUP_LABEL
            + ", and pass the gate unseen; ";

    private HeldRollout() {}

    /** @param sets those of its pods; read only if it is paused */
    static Optional<String> problem(Deployment deployment, Stream<ReplicaSet> sets) {
        var meta = deployment.getMetadata();
        return Boolean.TRUE.equals(deployment.getSpec().getPaused())
                && sets.anyMatch(s -> PodTemplates.group(s).isEmpty())
                        ? Optional.of("Deployment " + meta.getName() + ": spec.paused is true" + UNSEEN
                                + "resume it, which restarts the pod: kubectl -n " + meta.getNamespace()
                                + " rollout resume deployment/" + meta.getName())
                        : Optional.empty();
    }

    /** Quorate may not read earlier templates of a StatefulSet. A pod that has been at the gate shows that its own had the label. */
    static Optional<String> problem(StatefulSet set, List<Pod> pods) {
        return revision(set).isEmpty() && partition(set) > 0 && !pods.stream().allMatch(HeldRollout::wasGated)
                ? Optional.of("StatefulSet " + set.getMetadata().getName()
                        + ": spec.updateStrategy.rollingUpdate.partition is " + partition(set) + UNSEEN
                        + "set updateStrategy: {type: OnDelete, rollingUpdate: null}, which restarts nothing")
                : Optional.empty();
    }

    /** The newest revision, if it is known, and the next pod would be of it. */
    static Optional<String> revision(StatefulSet set) {
        return Optional.ofNullable(set.getStatus())
                .filter(s -> Objects.equals(s.getObservedGeneration(), set.getMetadata().getGeneration()))
                .filter(s -> partition(set) == 0 || Objects.equals(s.getCurrentRevision(), s.getUpdateRevision()))
                .map(StatefulSetStatus::getUpdateRevision);
    }

    private static int partition(StatefulSet set) {
        return Optional.ofNullable(set.getSpec().getUpdateStrategy()).map(StatefulSetUpdateStrategy::getRollingUpdate)
                .map(RollingUpdateStatefulSetStrategy::getPartition).orElse(0);
    }

    /** Whoever opens the gate pins the pod to its node by name. */
    private static boolean wasGated(Pod pod) {
        return PodReading.gated(pod) || Optional.ofNullable(pod.getSpec().getAffinity()).map(Affinity::getNodeAffinity)
                .map(NodeAffinity::getRequiredDuringSchedulingIgnoredDuringExecution).stream()
                .flatMap(s -> s.getNodeSelectorTerms().stream()).flatMap(t -> t.getMatchFields().stream())
                .anyMatch(f -> "In".equals(f.getOperator()));
    }
}
