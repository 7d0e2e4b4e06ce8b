package io.quorate.observe.capacity;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetOrdinals;
import io.quorate.port.ApiReader;
import io.quorate.port.objects.PodTemplates;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds the pod that a StatefulSet or Deployment would submit next. */
public final class TemplatePods {

    private TemplatePods() {}

    /** Returns the StatefulSet or Deployment that has created a pod. */
    public static Optional<HasMetadata> workloadOf(ApiReader api, Pod pod) {
        var namespace = pod.getMetadata().getNamespace();
        return controller(pod, "StatefulSet").flatMap(name -> api.statefulSet(namespace, name))
                .map(HasMetadata.class::cast)
                .or(() -> controller(pod, "ReplicaSet").flatMap(name -> api.replicaSet(namespace, name))
                        .flatMap(set -> controller(set, "Deployment"))
                        .flatMap(name -> api.deployment(namespace, name)));
    }

    private static Optional<String> controller(HasMetadata object, String kind) {
        return object.getMetadata().getOwnerReferences().stream()
                .filter(owner -> Boolean.TRUE.equals(owner.getController()) && "apps/v1".equals(owner.getApiVersion())
                        && kind.equals(owner.getKind()))
                .map(OwnerReference::getName).findFirst();
    }

    /** Returns the claims that the workload's controller creates if they are missing. */
    public static List<String> generatedClaims(HasMetadata workload) {
        return workload instanceof StatefulSet set
                ? set.getSpec().getVolumeClaimTemplates().stream()
                        .map(claim -> claimName(set, claim.getMetadata().getName())).toList()
                : List.of();
    }

    private static String claimName(StatefulSet set, String template) {
        var ordinal = Optional.ofNullable(set.getSpec().getOrdinals()).map(StatefulSetOrdinals::getStart).orElse(0);
        return template + "-" + set.getMetadata().getName() + "-" + ordinal;
    }

    /** Returns empty if the workload creates no pod, or may create it from an earlier template. */
    public static Optional<Pod> next(HasMetadata workload) {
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
            var volumes = Stream.concat(
                    claims.stream().map(name -> new VolumeBuilder().withName(name)
                            .withNewPersistentVolumeClaim(claimName(set, name), null)
                            .build()),
                    pod.getSpec().getVolumes().stream().filter(volume -> !claims.contains(volume.getName())));
            pod.setSpec(new PodSpecBuilder(pod.getSpec()).withVolumes(volumes.toList()).build());
        }
        return pod;
    }
}
