package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/** What counts as proof that a former instance has stopped. */
public record FencingSpec(
        @JsonPropertyDescription("Evidence accepted beyond StopProof (the kubelet's own report) and NeverBound, which always count. NodeFenced: a FencingMethod has switched the node off. OutOfService: an administrator set the taint node.kubernetes.io/out-of-service while the node was silent. Attested: a person said so with kubectl quorate confirm-stopped. NodeDeleted: the Node object is gone; only where machines are deleted before their nodes, for kubectl delete node looks the same. SelfFenced: its node has halted it by itself, because the agents of the group's other nodes withhold their votes; that rests on clocks, and on a machine that is not paused. Unfenced, alone: two may run. Empty: none. Absent: NodeFenced, OutOfService, Attested, and SelfFenced unless another node can write to a volume of the pod.") List<EvidenceKind> evidence,
        @JsonPropertyDescription("How long beyond a pod's own grace period its stop may take on a node that answers, before the node is fenced: 0s to 1h.") String stopTimeout) {}
