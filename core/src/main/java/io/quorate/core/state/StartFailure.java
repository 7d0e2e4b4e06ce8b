package io.quorate.core.state;

/**
 * Why a pod does not start, in the words of the scheduler or a kubelet. A slow image pull or a long crash recovery is not a failure.
 */
public record StartFailure(Kind kind, String words) {

    /** Determines whether another node could do better. */
    public enum Kind {
        /** The kubelet has refused to admit the pod. */
        REJECTED,
        /** The kubelet cannot set up a volume, the sandbox or a container, which may or may not be the node's fault. */
        SETUP,
        /** The cause is the same on every node, such as a missing Secret. */
        EVERYWHERE
    }
}
