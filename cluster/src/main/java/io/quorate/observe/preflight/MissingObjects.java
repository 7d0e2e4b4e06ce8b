package io.quorate.observe.preflight;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodResourceClaim;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimTemplate;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.quorate.core.reason.Kubectl;
import io.quorate.core.reason.Reason;
import io.quorate.core.reason.Remedy;
import io.quorate.core.state.NextPods.Risk;
import io.quorate.port.ApiException;
import io.quorate.port.ApiReader;
import io.quorate.port.objects.ClaimedVolumes;
import io.quorate.port.objects.ConfigMapUse;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds the objects that a pod refers to and that are missing or being deleted. A running pod does not notice that, and admission does not
 * check it. Secrets and images are not checked, and neither is a kind that the operator may not read.
 */
record MissingObjects(ApiReader api, Kubectl kubectl) {

    /** @param generated the claims that the pod's controller creates if they are missing */
    Stream<Risk> of(Pod pod, List<String> generated) {
        var spec = pod.getSpec();
        return Stream.of(ClaimedVolumes.names(pod).flatMap(name -> claim(name, generated.contains(name)).stream()),
                ConfigMapUse.of(spec).flatMap(use -> ifPermitted(() -> configMap(use))),
                storageClasses(spec).flatMap(name -> ifPermitted(() -> absent(StorageClass.class, null, name))),
                spec.getResourceClaims().stream().flatMap(claim -> ifPermitted(() -> device(claim))))
                .flatMap(risks -> risks);
    }

    private Optional<Risk> claim(String name, boolean generated) {
        var found = api.persistentVolumeClaim(kubectl.namespace(), name);
        if (found.isEmpty()) {
            return generated
                    ? Optional.empty()
                    : missing("PersistentVolumeClaim " + name + " does not exist.", recreate(name));
        }
        var volumeName = Objects.requireNonNullElse(found.get().getSpec().getVolumeName(), "");
        var volume = volumeName.isEmpty() ? Optional.<PersistentVolume>empty() : api.persistentVolume(volumeName);
        if (found.get().isMarkedForDeletion()) {
            var retain = volume.filter(v -> !"Retain".equals(v.getSpec().getPersistentVolumeReclaimPolicy()))
                    .map(_ -> retain(volumeName));
            return Optional.of(new Risk(Reason.DependencyMissing,
                    "PersistentVolumeClaim " + name + " is being deleted, and disappears when the pod stops."
                            + retain.map(_ -> " The data of PersistentVolume " + volumeName + " is then deleted too.")
                                    .orElse(""),
                    Stream.concat(retain.stream(), Stream.of(recreate(name))).toList()));
        }
        var lost = found.get().getStatus() != null && "Lost".equals(found.get().getStatus().getPhase());
        return lost || volume.filter(HasMetadata::isMarkedForDeletion).isPresent()
                ? missing(
                        "PersistentVolume " + volumeName + " of claim " + name
                                + (lost ? " is lost." : " is being deleted, and cannot be attached again."),
                        new Remedy("Back up the data, then create the volume and its claim again",
                                "kubectl get pv " + volumeName + " -o yaml"))
                : Optional.empty();
    }

    private static Remedy retain(String volume) {
        return new Remedy("Keep the data of volume " + volume + " before the pod stops",
                "kubectl patch pv " + volume + " -p '{\"spec\":{\"persistentVolumeReclaimPolicy\":\"Retain\"}}'");
    }

    private static Remedy recreate(String claim) {
        return new Remedy("Create PersistentVolumeClaim " + claim
                + " once no claim has that name. To reuse a Released volume, remove its spec.claimRef"
                + " and name it in the claim's spec.volumeName", "kubectl get pv");
    }

    private Optional<Risk> configMap(ConfigMapUse use) {
        var found = api.referenced(ConfigMap.class, kubectl.namespace(), use.name());
        if (found.isEmpty()) {
            return create(ConfigMap.class, use.name());
        }
        return use.keys().stream()
                .filter(key -> Stream.of(found.get().getData(), found.get().getBinaryData())
                        .noneMatch(data -> data != null && data.containsKey(key)))
                .findFirst().flatMap(key -> missing("ConfigMap " + use.name() + " has no key " + key + ".",
                        new Remedy("Add the key " + key + " to the ConfigMap",
                                kubectl.run("edit configmap " + use.name()))));
    }

    private static Stream<String> storageClasses(PodSpec spec) {
        return spec.getVolumes().stream().flatMap(volume -> Stream.ofNullable(volume.getEphemeral()))
                .flatMap(volume -> Stream.ofNullable(volume.getVolumeClaimTemplate().getSpec().getStorageClassName()))
                .filter(name -> !name.isEmpty());
    }

    /** Without a DeviceClass, the cluster may serve these kinds only in a version that Quorate does not read. */
    private Optional<Risk> device(PodResourceClaim claim) {
        if (api.deviceClasses().isEmpty()) {
            return Optional.empty();
        }
        return claim.getResourceClaimName() != null
                ? absent(ResourceClaim.class, kubectl.namespace(), claim.getResourceClaimName())
                : Optional.ofNullable(claim.getResourceClaimTemplateName())
                        .flatMap(name -> absent(ResourceClaimTemplate.class, kubectl.namespace(), name));
    }

    private Optional<Risk> absent(Class<? extends HasMetadata> kind, String namespace, String name) {
        return api.referenced(kind, namespace, name).filter(object -> !object.isMarkedForDeletion()).isPresent()
                ? Optional.empty()
                : create(kind, name);
    }

    private Optional<Risk> create(Class<? extends HasMetadata> kind, String name) {
        var object = kind.getSimpleName() + " " + name;
        return missing(object + " does not exist, or is being deleted.",
                new Remedy("Create " + object + ", or remove it from the pod template",
                        kubectl.run("get " + HasMetadata.getPlural(kind))));
    }

    private static Optional<Risk> missing(String message, Remedy remedy) {
        return Optional.of(new Risk(Reason.DependencyMissing, message, List.of(remedy)));
    }

    static Stream<Risk> ifPermitted(Supplier<Optional<Risk>> check) {
        try {
            return check.get().stream();
        } catch (ApiException e) {
            if (e.code() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
            return Stream.empty();
        }
    }
}
