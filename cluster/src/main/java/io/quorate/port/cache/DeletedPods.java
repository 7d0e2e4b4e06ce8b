package io.quorate.port.cache;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks when each deleted pod of a group was first read with its current status, so that its Node is read after that. An older
 * Node could still identify a machine that has been replaced. The new machine's kubelet reports the pod as stopped because it
 * never ran it, and that report would count as proof for the old machine.
 */
final class DeletedPods {

    /** @param readAt when this status was first read, on the operator's monotonic clock */
    private record Reading(String node, Optional<PodStatus> status, long readAt) {}

    private final Map<String, Reading> byUid = new HashMap<>();

    /** Records a live read of a pod. Returns its node if earlier reads of that node must not be used anymore. */
    Optional<String> onRead(Pod pod, long now) {
        var node = pod.getSpec() == null ? null : pod.getSpec().getNodeName();
        var status = Optional.ofNullable(pod.getStatus());
        var earlier = byUid.get(pod.getMetadata().getUid());
        if (node == null || !pod.isMarkedForDeletion() || earlier != null && earlier.status().equals(status)) {
            return Optional.empty();
        }
        byUid.put(pod.getMetadata().getUid(), new Reading(node, status, now));
        return Optional.of(node);
    }

    /** Forgets all other pods. */
    void retain(List<Pod> pods) {
        byUid.keySet().retainAll(ReadResults.uids(pods));
    }

    /** Returns the time after which a request for the node must have been sent: {@code since}, or later if a pod requires it. */
    long nodeReadSince(String node, long since) {
        return byUid.values().stream().filter(r -> r.node().equals(node)).mapToLong(Reading::readAt)
                .reduce(since, (a, b) -> b - a > 0 ? b : a);
    }
}
