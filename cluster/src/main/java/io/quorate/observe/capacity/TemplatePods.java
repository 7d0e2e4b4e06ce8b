package io.quorate.observe.capacity;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetOrdinals;
import io.quorate.port.objects.PodTemplates;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds the pod that a StatefulSet or Deployment would submit next. */
final class TemplatePods {

    private TemplatePods() {}

    /** Returns empty if the workload creates no pod, or may create it from an earlier template. */
    static Optional<Pod> next(HasMetadata workload) {
        return switch (workload) {
            case StatefulSet set when PodTemplates.partition(set) == 0 ->
                pod(set, set.getSpec().getReplicas(), set.getSpec().getTemplate()).map(pod -> withClaims(pod, set));
            case Deployment deployment when !Boolean.TRUE.equals(deployment.getSpec().getPaused()) ->
                pod(deployment, deployment.getSpec().getReplicas(), deployment.getSpec().getTemplate());
            default -> Optional.empty();
        };
    }

    /** The pod shares its containers with the template, so callers must not modify it. */
    private static Optional<Pod> pod(HasMetadata workload, Integer replicas, PodTemplateSpec template) {
        if (template == null || template.getSpec() == null || Objects.equals(replicas, 0)) {
            return Optional.empty();
        }
        var pod = new Pod();
        pod.setMetadata(
                new ObjectMetaBuilder(template.getMetadata()).withNamespace(workload.getMetadata().getNamespace())
                        .withName(workload.getMetadata().getName()).build());
        pod.setSpec(template.getSpec());
        return Optional.of(pod);
    }

    private static Pod withClaims(Pod pod, StatefulSet set) {
        var claims = set.getSpec().getVolumeClaimTemplates().stream().map(claim -> claim.getMetadata().getName())
                .toList();
        if (!claims.isEmpty()) {
            var ordinal = Optional.ofNullable(set.getSpec().getOrdinals()).map(StatefulSetOrdinals::getStart).orElse(0);
            var volumes = Stream.concat(
                    claims.stream().map(name -> new VolumeBuilder().withName(name)
                            .withNewPersistentVolumeClaim(name + "-" + set.getMetadata().getName() + "-" + ordinal,
                                    null)
                            .build()),
                    pod.getSpec().getVolumes().stream().filter(volume -> !claims.contains(volume.getName())));
            pod.setSpec(new PodSpecBuilder(pod.getSpec()).withVolumes(volumes.toList()).build());
        }
        return pod;
    }
}
