package io.quorate.core.state;

import io.quorate.core.reason.Reason;

/**
 * A node's standing with a group. Three answers, not two: what is not known neither starts a group nor stops one.
 */
public enum NodeHealth {
    /** Heard of and Ready. */
    ONLINE(Reason.Online, "online", "is online"),
    /** Heard of, not Ready, not yet for long. */
    SUSPECT(Reason.NotReady, "not Ready, within the grace period",
            "is not Ready, but its grace period has not expired yet"),
    /** Neither heard of nor silent for long enough, since the operator can see. */
    UNPROVEN(Reason.Unproven, "no heartbeat seen yet",
            "has not sent a heartbeat (Lease renewal) since the operator began watching"),
    /** Silent together with most nodes, not yet for long enough to be believed. */
    MASS_SILENCE(Reason.MostNodesSilent, "no heartbeats, like most nodes; not treated as failed yet",
            "stopped sending heartbeats together with most nodes, so it is not treated as failed yet"),
    /** Heard of, but not Ready for the grace period. */
    NOT_READY(Reason.NotReady, "not Ready", "is not Ready"),
    /** Its kubelet may have been heard of lately, and neither its agent nor its votes are there any more. */
    APART(Reason.NodeSilent, "unreachable from the group's other nodes", "is unreachable from the group's other nodes"),
    /** Its Lease has not been renewed for the grace period. */
    SILENT(Reason.NodeSilent, "no heartbeats", "sends no heartbeats (Lease renewals)"),
    /** There is no Node object of that name. */
    NO_NODE(Reason.NodeMissing, "no Node object", "does not exist");

    private final Reason reason;
    private final String words;
    private final String predicate;

    NodeHealth(Reason reason, String words, String predicate) {
        this.reason = reason;
        this.words = words;
        this.predicate = predicate;
    }

    /** Counts towards gaining quorum. */
    public boolean votes() {
        return this == ONLINE;
    }

    /** May yet turn out to be online: not enough to start on, too much to stop for. */
    public boolean undecided() {
        return this == SUSPECT || unseen();
    }

    /** Its kubelet is heard of, Ready or not. */
    public boolean heard() {
        return this == ONLINE || this == SUSPECT || this == NOT_READY;
    }

    /** Undecided for our own want of sight, and not for anything that the node does. */
    public boolean unseen() {
        return this == UNPROVEN || this == MASS_SILENCE;
    }

    public Reason reason() { return reason; }

    /** The same for people. */
    public String words() { return words; }

    /** The same as a full sentence about a node. */
    public String describe(String node) {
        return "Node " + node + " " + predicate + ".";
    }
}
