package io.quorate.port;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.Relocation;
import io.quorate.api.v1alpha1.ResourceGroup;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The reads and writes that the operator makes to reconcile a group. Every write goes to the API server. Reads are only as fresh
 * as the implementation makes them: see {@link ApiReader}. Every call may throw {@link ApiException}.
 */
public interface Api extends ApiReader {

    /** Updates the status if the group still has the given resourceVersion, and returns the updated group. */
    ResourceGroup updateStatus(ResourceGroup group);

    /** Updates the status if the Relocation still has the given resourceVersion. */
    void updateStatus(Relocation relocation);

    void delete(Relocation relocation);

    NodeFence create(NodeFence fence);

    /** Creates the ConfigMap and returns it as stored. */
    ConfigMap create(ConfigMap map);

    /** Replaces the ConfigMap if it still has the given resourceVersion, and returns it as stored. */
    ConfigMap update(ConfigMap map);

    void create(Event event);

    /** Returns the pod as admission would leave it, without creating it. */
    Pod createDryRun(Pod pod);

    /** Sends an update that changes nothing through admission, as a dry run. */
    void updateDryRun(Pod pod);

    /** Reads an object from the API server with all of its fields. Every other read drops those that no plan needs. */
    <T extends HasMetadata> Optional<T> untrimmed(Class<T> kind, String namespace, String name);

    /**
     * Applies a JSON Patch atomically. A failed {@code test} operation yields a 422 without details. Returns the patched pod, or
     * its last state, if the response contains it.
     */
    Optional<Pod> patchPod(String namespace, String name, String jsonPatch);

    /** Applies a JSON Patch atomically to the pod's status subresource. */
    void patchPodStatus(String namespace, String name, String jsonPatch);

    /**
     * Deletes the pod if it still has this UID and resourceVersion. Returns the terminating pod, or its last state, if the
     * response contains it.
     *
     * @param graceSeconds empty for the pod's own grace period
     */
    Optional<Pod> deletePod(String namespace, String name, String uid, String resourceVersion,
            OptionalLong graceSeconds);

    /** Deletes a VolumeAttachment, which detaches the volume from its node. Does nothing if it is already deleted. */
    void deleteVolumeAttachment(String name);

    /** Reads a Node's {@code status.volumesInUse} live, because cached Nodes lack it. Empty if the Node is missing. */
    List<String> volumesInUse(String node);

    /** Replaces that list, and fails if it is not the expected one. */
    void replaceVolumesInUse(String node, List<String> expected, List<String> next);

    /** Annotates a StatefulSet or Deployment, which makes its controller reconcile it immediately. */
    void annotate(String kind, String namespace, String name, String annotation, String value);
}
