package io.quorate.port.snapshot;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.Relocation;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.port.Api;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** An API that sends no writes, not even dry runs. What admission would do has to be taken from the status of the groups. */
interface ReadOnlyApi extends Api {

    /** Assumes that admission accepts the pod, adds the gate, and adds whatever else it has added to the running pod. */
    @Override
    default Pod createDryRun(Pod pod) {
        var admitted = new PodBuilder(pod).editSpec().addNewSchedulingGate(Names.GATE).endSpec().build();
        podsWithLabels(pod.getMetadata().getNamespace(),
                Map.of(Names.GROUP_LABEL, pod.getMetadata().getLabels().getOrDefault(Names.GROUP_LABEL, ""))).stream()
                .filter(running -> running.getMetadata().getOwnerReferences().stream()
                        .anyMatch(owner -> pod.getMetadata().getOwnerReferences().stream()
                                .anyMatch(own -> own.getKind().equals(owner.getKind())
                                        && own.getName().equals(owner.getName()))))
                .findFirst().ifPresent(running -> AssumedAdmission.complete(admitted.getSpec(), running.getSpec()));
        return admitted;
    }

    /** The fields that the snapshot has dropped matter only to real admission. */
    @Override
    default <T extends HasMetadata> Optional<T> untrimmed(Class<T> kind, String namespace, String name) {
        return get(kind, namespace, name);
    }

    /** @param namespace null for a cluster-scoped kind */
    <T extends HasMetadata> Optional<T> get(Class<T> kind, String namespace, String name);

    @Override
    default ResourceGroup updateStatus(ResourceGroup group) { throw readOnly(); }

    @Override
    default void updateStatus(Relocation relocation) { throw readOnly(); }

    @Override
    default void delete(Relocation relocation) { throw readOnly(); }

    @Override
    default NodeFence create(NodeFence fence) { throw readOnly(); }

    @Override
    default ConfigMap create(ConfigMap map) { throw readOnly(); }

    @Override
    default ConfigMap update(ConfigMap map) { throw readOnly(); }

    @Override
    default void create(Event event) { throw readOnly(); }

    @Override
    default void updateDryRun(Pod pod) {
        // Assumed to pass.
    }

    @Override
    default Optional<Pod> patchPod(String namespace, String name, String jsonPatch) { throw readOnly(); }

    @Override
    default void patchPodStatus(String namespace, String name, String jsonPatch) { throw readOnly(); }

    @Override
    default Optional<Pod> deletePod(String namespace, String name, String uid, String resourceVersion,
            OptionalLong graceSeconds) {
        throw readOnly();
    }

    @Override
    default List<String> volumesInUse(String node) {
        throw readOnly();
    }

    @Override
    default void replaceVolumesInUse(String node, List<String> expected, List<String> next) {
        throw readOnly();
    }

    @Override
    default void deleteVolumeAttachment(String name) { throw readOnly(); }

    @Override
    default void annotate(String kind, String namespace, String name, String annotation, String value) {
        throw readOnly();
    }

    private static UnsupportedOperationException readOnly() {
        return new UnsupportedOperationException("A snapshot of the cluster is read-only");
    }
}
