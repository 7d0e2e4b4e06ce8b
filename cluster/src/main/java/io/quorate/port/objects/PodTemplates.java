package io.quorate.port.objects;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentSpec;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetSpec;
import io.fabric8.kubernetes.api.model.apps.RollingUpdateStatefulSetStrategy;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSetUpdateStrategy;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobSpec;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobSpec;
import io.fabric8.kubernetes.api.model.batch.v1.JobTemplateSpec;
import io.quorate.api.v1alpha1.Names;
import java.util.Optional;

/** Extracts the pod template from a workload of any supported kind. */
public final class PodTemplates {

    private PodTemplates() {}

    static Optional<PodTemplateSpec> of(HasMetadata workload) {
        return switch (workload) {
            case StatefulSet s -> Optional.ofNullable(s.getSpec()).map(StatefulSetSpec::getTemplate);
            case Deployment d -> Optional.ofNullable(d.getSpec()).map(DeploymentSpec::getTemplate);
            case ReplicaSet r -> Optional.ofNullable(r.getSpec()).map(ReplicaSetSpec::getTemplate);
            case Job j -> Optional.ofNullable(j.getSpec()).map(JobSpec::getTemplate);
            case CronJob c -> Optional.ofNullable(c.getSpec()).map(CronJobSpec::getJobTemplate)
                    .map(JobTemplateSpec::getSpec).map(JobSpec::getTemplate);
            default -> Optional.empty();
        };
    }

    /** Returns the group that the workload's pod template names in its labels. */
    public static Optional<String> group(HasMetadata workload) {
        return of(workload).map(PodTemplateSpec::getMetadata).map(ObjectMeta::getLabels)
                .map(l -> l.get(Names.GROUP_LABEL)).filter(g -> !g.isEmpty());
    }

    /** Returns the ordinal below which a StatefulSet creates pods from its previous template. */
    public static int partition(StatefulSet set) {
        return Optional.ofNullable(set.getSpec().getUpdateStrategy()).map(StatefulSetUpdateStrategy::getRollingUpdate)
                .map(RollingUpdateStatefulSetStrategy::getPartition).orElse(0);
    }
}
