package io.quorate.e2e.bench;

import io.quorate.e2e.realnode.RealNode;
import java.time.Duration;
import java.util.List;

/** The failures of {@code e2e/bench outage} and {@code e2e/bench soak} with an external control plane. */
public enum Failure implements Scenario {
    /** Its processes keep running. */
    CUT("The active node is cut off", Outcome.MOVES),
    /** The node stays off until the group serves elsewhere. */
    POWER_OFF("The active node loses power", Outcome.MOVES),
    /** An operator on that node is evicted too. */
    DRAIN("The active node is drained", Outcome.MOVES),
    /** The kubelet starts again before the other nodes' votes are free. */
    REBOOT("The active node reboots in 5 s", Outcome.RECOVERS),
    /** The agent keeps its votes until they are revoked. */
    KUBELET_DIES("The active node's kubelet dies", Outcome.MOVES),
    /** Its connections stay open. */
    KUBELET_HANGS("The active node's kubelet hangs", Outcome.MOVES),
    /** The node still reaches its peers and the client. */
    API_SERVER_UNREACHABLE("The active node loses only the API server", Outcome.MOVES),
    /** The pod's status keeps saying that it is ready. */
    CONTAINERD_HANGS("containerd hangs, and the instance dies", Outcome.MOVES),
    /** As if the node had also run the leader of etcd. */
    POWER_OFF_AND_STALL("Power cut, and the API server stalls for 8 s", Outcome.MOVES),
    /** The third node is listed in {@code spec.quorum.voters}. */
    POWER_OFF_WITH_VOTER("Power cut, with two nodes and a voter", Outcome.MOVES),
    /** The group moves, and its next node is lost as soon as the pod is bound there. */
    POWER_OFF_AT_NEW_EPOCH("Power cut just as the group gets a new epoch", Outcome.MOVES),
    /** The active node never learns of the epoch in which a voter is replaced. */
    POWER_OFF_AT_NEW_VOTERS("Power cut just as the group gets new voters", Outcome.MOVES),
    /** Their agents keep voting. */
    OTHER_KUBELETS_DIE("The kubelets of both other owners die", Outcome.STAYS),
    /** All agents keep voting. */
    ALL_KUBELETS_DIE("All kubelets stop", Outcome.STAYS),
    /** The operators lose their leadership too. */
    API_SERVER_DOWN("The API server is down", Outcome.STAYS);

    /** Long enough for Kubernetes, too, to give up on a node. */
    static final Duration NODE_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration STALL = Duration.ofSeconds(8);
    private static final Duration BOOT = Duration.ofSeconds(5);

    private final String description;
    private final Outcome outcome;

    Failure(String description, Outcome outcome) {
        this.description = description;
        this.outcome = outcome;
    }

    @Override
    public String description() { return description; }

    @Override
    public Outcome outcome() { return outcome; }

    @Override
    public void prepare(OutageTrial trial) {
        if (this == POWER_OFF_WITH_VOTER) {
            var cluster = trial.cluster;
            var voter = cluster.ownersExcept(cluster.activeNode()).getFirst();
            cluster.setNodes(cluster.ownersExcept(voter), List.of(voter));
            cluster.awaitHealthy();
        }
        trial.settle();
    }

    @Override
    public void inject(OutageTrial trial, RealNode active, List<RealNode> others) {
        var cluster = trial.cluster;
        var plane = cluster.plane();
        switch (this) {
            case CUT -> active.linkDown();
            case POWER_OFF, POWER_OFF_WITH_VOTER -> active.powerOff();
            case DRAIN -> cluster.drain(active);
            case REBOOT -> {
                active.powerOff();
                trial.pause(BOOT);
                active.boot();
            }
            case KUBELET_DIES -> active.killKubelet();
            case KUBELET_HANGS -> active.shell("pkill -STOP -x kubelet");
            case API_SERVER_UNREACHABLE -> active.mute();
            case CONTAINERD_HANGS -> {
                active.shell("pkill -STOP -x containerd && pkill -KILL -x postgres");
                trial.awaitDeparture(active);
            }
            case POWER_OFF_AND_STALL -> {
                plane.setApiServerStalled(true);
                try {
                    active.linkDown();
                    trial.pause(STALL);
                } finally {
                    plane.setApiServerStalled(false);
                }
                active.powerOff();
            }
            case POWER_OFF_AT_NEW_EPOCH -> {
                plane.kubectl("cordon", active.name());
                plane.client().pods().inNamespace(Postgres.NAMESPACE).delete();
                cluster.awaitPodOn(others).powerOff();
            }
            case POWER_OFF_AT_NEW_VOTERS -> {
                active.powerOff();
                cluster.setNodes(List.of(active, others.getFirst()), List.of(cluster.clientNode()));
            }
            case OTHER_KUBELETS_DIE, ALL_KUBELETS_DIE -> {
                (this == ALL_KUBELETS_DIE ? cluster.owners() : others).forEach(RealNode::killKubelet);
                trial.pause(NODE_TIMEOUT);
            }
            case API_SERVER_DOWN -> {
                plane.stopApiServer();
                trial.pause(trial.round.apiServerOutage());
            }
        }
    }

    @Override
    public void undo(OutageTrial trial, RealNode active) {
        var cluster = trial.cluster;
        switch (this) {
            case DRAIN, POWER_OFF_AT_NEW_EPOCH -> cluster.plane().kubectl("uncordon", active.name());
            case KUBELET_HANGS, CONTAINERD_HANGS -> active.shell("pkill -CONT -x 'kubelet|containerd'");
            case API_SERVER_DOWN -> cluster.plane().startApiServer();
            case POWER_OFF_WITH_VOTER -> trial.require(
                    cluster.activeNode().equals(cluster.ownersExcept(active).getLast()), "the voter runs the group");
            case CUT, POWER_OFF, REBOOT, POWER_OFF_AND_STALL, POWER_OFF_AT_NEW_VOTERS,
                    KUBELET_DIES, API_SERVER_UNREACHABLE,
                    OTHER_KUBELETS_DIE, ALL_KUBELETS_DIE ->
                {
                }
        }
    }
}
