package io.quorate.core.record;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Why a claim is released. The record keeps the name, and the next decisions read it again. A word of another version
 * stays in the record as it is; what follows from it is what follows from the loss of a node.
 */
public enum ReleaseReason {
    /** Too few owners are online, and the group is suspended. */
    QuorumLost(Kind.AT_REST),
    /** {@code spec.run} is Stopped. */
    Stopped(Kind.AT_REST),

    /** The node's Lease is silent. */
    NodeSilent(Kind.LOST),
    /** There is no Node object any more. */
    NodeMissing(Kind.LOST),
    /** The kubelet answers, and the node has not been Ready for the grace period. */
    NotReady(Kind.LOST),
    /** Another machine has the node's name. */
    MachineReplaced(Kind.LOST),
    /** The node carries the taint {@code node.kubernetes.io/out-of-service}. */
    OutOfService(Kind.LOST),
    /** A fence of the node's present boot stands. */
    Fenced(Kind.LOST),
    /** Something that never passed the gate runs in its place, alone. */
    RunsAlready(Kind.LOST),
    /** The record was lost, and put together again. */
    Rebuilt(Kind.LOST),
    /** The group is deleted. */
    GroupDeleted(Kind.LOST),

    /** The scheduler found no room on the node, or may not use it. */
    Unschedulable(Kind.FAILED),
    /** The application failed too often within the window. */
    ApplicationFailures(Kind.FAILED),
    /** The application did not become ready in time. */
    StartTimeout(Kind.FAILED),
    /** The application was ready, and then was not for too long. */
    InstanceNotReady(Kind.FAILED),

    /** {@code spec.nodes} does not name the node any more. */
    OwnerRemoved(Kind.MOVED), Cordoned(Kind.MOVED),
    /** Somebody else is about to reboot the node, or to switch it off. */
    Remediation(Kind.MOVED),
    /** The node has a condition that the group lists as unhealthy. */
    NodeUnhealthy(Kind.MOVED),
    /** A {@code Relocation} asks for another node. */
    Relocation(Kind.MOVED),
    /** The group has to be where another group is. */
    FollowsGroup(Kind.MOVED),
    /** The group has to be where another group is not. */
    GroupIsThere(Kind.MOVED),
    /** An earlier owner is back. */
    Failback(Kind.MOVED);

    private enum Kind {
        AT_REST, LOST, FAILED, MOVED
    }

    private static final Map<String, ReleaseReason> BY_NAME = Arrays.stream(values())
            .collect(Collectors.toUnmodifiableMap(ReleaseReason::name, reason -> reason));

    private final Kind kind;

    ReleaseReason(Kind kind) {
        this.kind = kind;
    }

    static Optional<ReleaseReason> of(String word) {
        return Optional.ofNullable(BY_NAME.get(word));
    }

    /** Whether the next start is a start-up, and nothing was lost. */
    public boolean atRest() {
        return kind == Kind.AT_REST;
    }

    /** Whether it tells against the node that was left. */
    public boolean failed() { return kind == Kind.FAILED; }

    /** Whether the group leaves a node that could have served on. */
    public boolean moved() {
        return kind == Kind.MOVED;
    }
}
