package io.quorate.e2e.bench;

import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.realnode.RealNode;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;

/** The failures of {@code e2e/bench outage}. */
public enum Failure {
    CUT("The active node is cut off", true), POWER_OFF("The active node loses power", true), DRAIN(
            "The active node is drained", true), KUBELET_DIES("The active node's kubelet dies", true), KUBELET_HANGS(
                    "The active node's kubelet hangs",
                    true), API_SERVER_UNREACHABLE("The active node loses only the API server", true), CONTAINERD_HANGS(
                            "containerd hangs, and the instance dies",
                            true), POWER_OFF_AND_STALL("Power cut, and the API server stalls for 8 s",
                                    true), POWER_OFF_WITH_VOTER("Power cut, with two nodes and a voter",
                                            true), OTHER_KUBELETS_DIE("The kubelets of both other owners die",
                                                    false), ALL_KUBELETS_DIE("All kubelets stop",
                                                            false), API_SERVER_DOWN("The API server is down", false);

    private static final Duration STALL = Duration.ofSeconds(8);

    private final String description;
    private final boolean moves;

    Failure(String description, boolean moves) {
        this.description = description;
        this.moves = moves;
    }

    public String description() { return description; }

    /** Returns whether the group must fail over. Otherwise the same instance must keep running. */
    public boolean moves() {
        return moves;
    }

    /** @param others the two other owners */
    void inject(ControlPlane plane, RealNode active, List<RealNode> others) {
        switch (this) {
            case CUT -> active.linkDown();
            case POWER_OFF, POWER_OFF_WITH_VOTER -> active.powerOff();
            case DRAIN -> plane.kubectl("drain", active.name(), "--ignore-daemonsets", "--delete-emptydir-data");
            case KUBELET_DIES -> active.killKubelet();
            case KUBELET_HANGS -> active.shell("pkill -STOP -x kubelet");
            case API_SERVER_UNREACHABLE -> active.mute();
            case CONTAINERD_HANGS -> active.shell("pkill -STOP -x containerd && pkill -KILL -x postgres");
            case POWER_OFF_AND_STALL -> {
                plane.setApiServerStalled(true);
                try {
                    active.linkDown();
                    Awaitility.await().pollDelay(STALL).until(() -> true);
                } finally {
                    plane.setApiServerStalled(false);
                }
                active.powerOff();
            }
            case OTHER_KUBELETS_DIE -> others.forEach(RealNode::killKubelet);
            case ALL_KUBELETS_DIE -> {
                active.killKubelet();
                others.forEach(RealNode::killKubelet);
            }
            case API_SERVER_DOWN -> plane.stopApiServer();
        }
    }

    /** Undoes what {@link RealNode#repair} does not. */
    void undo(ControlPlane plane, RealNode active) {
        switch (this) {
            case DRAIN -> plane.kubectl("uncordon", active.name());
            case KUBELET_HANGS, CONTAINERD_HANGS -> active.shell("pkill -CONT -x 'kubelet|containerd'");
            case API_SERVER_DOWN -> plane.startApiServer();
            case CUT, POWER_OFF, POWER_OFF_WITH_VOTER, POWER_OFF_AND_STALL, KUBELET_DIES, API_SERVER_UNREACHABLE,
                    OTHER_KUBELETS_DIE, ALL_KUBELETS_DIE ->
                {
                }
        }
    }
}
