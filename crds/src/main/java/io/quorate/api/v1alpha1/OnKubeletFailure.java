package io.quorate.api.v1alpha1;

/** What a group with agents does when the kubelet of its node has failed, but the node still has its votes. */
public enum OnKubeletFailure {
    /** The other owners stop voting for the node, and the group fails over. */
    RevokeVotes,
    /** The instance keeps running until a fence or a person has stopped the node. */
    WaitForFence
}
