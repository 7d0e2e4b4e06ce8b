package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/** What counts as proof that a former instance has stopped. */
public record FencingSpec(
        @JsonPropertyDescription("The evidence that the group accepts in addition to StopProof (the kubelet reports that the pod has stopped) and NeverBound (the pod never had a node), which always count. NodeFenced: a FencingMethod has powered the node off. OutOfService: an administrator set the taint node.kubernetes.io/out-of-service while the node sent no heartbeats. Attested: an administrator ran kubectl quorate confirm-stopped. NodeDeleted: the Node object was deleted; use this only if machines are always deleted before their Node objects, because kubectl delete node looks the same. SelfFenced: the node's agent has frozen the pod's cgroup, because the agents on the other owners no longer vote for it; this assumes that clocks run at about the same rate and that the machine is not paused. Unfenced: no proof is required and two instances can run at the same time; it must be the only entry. An empty list accepts no additional evidence. If unset, the group accepts NodeFenced, OutOfService and Attested, and also SelfFenced unless another node can write to one of the pod's volumes.") List<EvidenceKind> evidence,
        @JsonPropertyDescription("How long a pod on a responsive node may take to stop, in addition to its termination grace period, before Quorate fences the node: 0s to 1h.") String stopTimeout) {}
