package io.quorate.api.v1alpha1;

import java.util.List;

/** Names that pods, records and groups carry. */
public final class Names {

    /** Label in a pod template: the group that the pod belongs to. */
    public static final String GROUP_LABEL = "quorate.io/group";
    /** Label in a pod template: the resource of the group that the pod is an instance of; absent: {@code main}. */
    public static final String RESOURCE_LABEL = "quorate.io/resource";
    /** Scheduling gate that keeps a pod from being bound until it is let through. */
    public static final String GATE = "quorate.io/quorum";
    /** Finalizer that keeps a pod's object until it is proven stopped. */
    public static final String STOP_PROOF = "quorate.io/stop-proof";
    /** Finalizer that keeps a group until it is released. */
    public static final String RELEASE = "quorate.io/release";
    /** Annotation: epoch under which a pod was let through; a fencing token for the application. */
    public static final String EPOCH = "quorate.io/epoch";
    /** Annotation: uid of the group that let the pod through. */
    public static final String GROUP_UID = "quorate.io/group-uid";
    /** Annotation: uid of the record under which the finalizer was put on; what a lost record admitted shows by it. */
    public static final String RECORD_UID = "quorate.io/record-uid";
    /** Annotation of a workload: when Quorate last had its controller try again to make the next pod. */
    public static final String WOKEN = "quorate.io/woken";
    /** Annotation of a remediation object that Quorate made: for which attempt to fence. */
    public static final String NODE_FENCE = "quorate.io/node-fence";
    /** Annotation of medik8s: the node that a remediation object is for; absent: its name is the node's. */
    public static final String REMEDIATED_NODE = "remediation.medik8s.io/node-name";
    /** The type of the condition that groups with {@code spec.owners} have. */
    public static final String OWNERS_SELECTED = "OwnersSelected";
    /** The type of the condition that groups have while {@code spec.failover.blockDrain} is in effect. */
    public static final String DRAIN_PROTECTED = "DrainProtected";

    /** Taints of a node of which nothing is heard. */
    public static final List<String> LOST_NODE_TAINTS = List.of("node.kubernetes.io/unreachable",
            "node.kubernetes.io/not-ready");
    /** Annotation of a fencing Job: the silent nodes that it was kept off. */
    public static final String KEPT_OFF = "quorate.io/kept-off";
    /** Label of a fencing Job: the PodTemplate from which it was created. Absent if that name is too long for a label. */
    public static final String POD_TEMPLATE_LABEL = "quorate.io/pod-template";
    /** Label of a record: {@code group}, {@code node} or {@code cluster}. */
    public static final String RECORD_LABEL = "quorate.io/record";
    /**
     * Label of a NodeFence or FencingMethod: namespace of the operator that looks after it; without it, every operator does.
     */
    public static final String OPERATOR_LABEL = "quorate.io/operator";

    private Names() {}
}
