package io.quorate.e2e.bench;

import io.quorate.e2e.cluster.ClusterWait;
import io.quorate.e2e.realnode.RealNode;
import io.quorate.e2e.stacked.OperatorConnections.Lost;
import java.time.Duration;
import java.util.List;

/** The power cuts of {@code e2e/bench outage --layout stacked}. The runs of each take turns with the connections that are {@link Lost}. */
public enum StackedFailure implements Scenario {
    /** The controller manager and the scheduler lead elsewhere. */
    ACTIVE_NODE("The active node led etcd and the operators", Outcome.MOVES),
    /** The next pod waits for the elections of Kubernetes. */
    ALL_LEADERS("The active node led everything", Outcome.MOVES),
    /** The first node led everything. The group's next node fails 4 s after the first one's agent has restarted. */
    SECOND_NODE("A second node dies just after the first is back", Outcome.MOVES),
    /** The node stays off until Kubernetes has given up on it. */
    STANDBY_NODE("A standby node led everything", Outcome.STAYS),
    /** The active node stays off. A plain StatefulSet runs on one of the others. */
    ALL_NODES("All three lose power, and two return", Outcome.MOVES);

    /** Lets new leaders fill their caches. */
    private static final Duration AFTER_PLACEMENT = Duration.ofSeconds(4);
    private static final Duration AFTER_RETURN = Duration.ofSeconds(4);
    private static final Duration BLACKOUT = Duration.ofSeconds(10);

    private final String description;
    private final Outcome outcome;

    StackedFailure(String description, Outcome outcome) {
        this.description = description;
        this.outcome = outcome;
    }

    @Override
    public String description() { return description; }

    @Override
    public Outcome outcome() { return outcome; }

    @Override
    public void prepare(OutageTrial trial) {
        var cluster = trial.cluster;
        if (this == ALL_NODES) {
            var plain = cluster.plainStatefulSet();
            var host = plain.awaitHealthy();
            cluster.moveGroupTo(node -> !node.equals(host));
            trial.compareWith(plain);
            trial.settle();
            return;
        }
        var failing = placeLeaders(trial);
        if (this == SECOND_NODE) {
            failing.powerOff();
            trial.awaitService(node -> !node.equals(failing.name()));
            cluster.stacked().observeWithout(cluster.activeNode());
            failing.boot();
            ClusterWait.until("the agent has restarted",
                    () -> !failing.shell("pgrep -f '[i]o.quorate.agent.Main'").isEmpty());
            trial.pause(AFTER_RETURN);
        }
    }

    /** Gathers the leaders and connections on one node, and returns it. */
    private RealNode placeLeaders(OutageTrial trial) {
        var cluster = trial.cluster;
        cluster.moveGroupTo(node -> node.equals(cluster.leaderNode()) == (this != STANDBY_NODE));
        var failing = cluster.leaderNode();
        var stacked = cluster.stacked();
        stacked.observeWithout(failing);
        stacked.leaders().moveEtcdTo(failing);
        stacked.leaders().moveControllersTo(this == ACTIVE_NODE ? cluster.ownersExcept(failing) : List.of(failing));
        var lost = List.of(Lost.values()).get(trial.round.number() % Lost.values().length);
        var connections = cluster.operatorConnections();
        connections.place(lost, failing);
        trial.pause(AFTER_PLACEMENT);
        trial.settle();
        if (!cluster.leaderNode().equals(failing)) {
            trial.notes.add("resetting its connections cost the operator its Lease, so the placement was repeated");
            return placeLeaders(trial);
        }
        trial.notes.add("%s had %d of the operators' connections (%s)".formatted(failing.name(),
                connections.countOn(failing), lost));
        return failing;
    }

    @Override
    public void inject(OutageTrial trial, RealNode active, List<RealNode> others) {
        switch (this) {
            case ACTIVE_NODE, ALL_LEADERS, SECOND_NODE -> active.powerOff();
            case STANDBY_NODE -> {
                trial.cluster.leaderNode().powerOff();
                trial.endure(Failure.NODE_TIMEOUT);
            }
            case ALL_NODES -> blackout(trial, others);
        }
    }

    /** The client's kube-proxy restarts too, as it would on one of the three nodes. Otherwise its backoff would hide all other delays. */
    static void blackout(OutageTrial trial, List<RealNode> returning) {
        var cluster = trial.cluster;
        cluster.owners().forEach(RealNode::linkDown);
        cluster.owners().forEach(RealNode::powerOff);
        trial.pause(BLACKOUT);
        returning.parallelStream().forEach(RealNode::boot);
        cluster.stacked().observeThrough(returning.getFirst());
        cluster.clientNode().restartKubeProxy();
    }
}
