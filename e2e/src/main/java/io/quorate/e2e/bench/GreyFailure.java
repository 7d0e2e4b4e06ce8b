package io.quorate.e2e.bench;

import io.quorate.e2e.realnode.RealNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Partial and combined failures on the stacked layout. Its soak plays them beside each {@link StackedFailure}. */
public enum GreyFailure implements Scenario {
    /** Both must store the seal, and one the new pod. */
    STANDBY_DISKS_FULL("Power cut while the standbys' disks are full", Outcome.MOVES),
    /** The node also boots with a full disk. */
    ACTIVE_DISK_FULL("Power cut while the active node's disk is full", Outcome.MOVES),
    /** Nothing can be reserved against this. */
    ACTIVE_DISK_UNWRITABLE("Power cut while the active node's disk is unwritable", Outcome.MOVES),
    /** The status must name the node within 30 s. A power cut at this time would need a person. */
    STANDBY_DISK_UNWRITABLE("A standby's disk is unwritable", Outcome.STAYS),
    /** The controllers of Kubernetes are still restarting. */
    AFTER_API_OUTAGE("Power cut 3 s after an outage of all API servers", Outcome.MOVES),
    /** Most votes still arrive in time. */
    PACKET_LOSS("The active node loses 30 % of its packets", Outcome.RECOVERS),
    /** The group may stay or move. */
    HEAVY_PACKET_LOSS("The active node loses 50 % of its packets", Outcome.RECOVERS),
    /** Its requests for votes still arrive. */
    RECEIVES_NOTHING("The active node receives nothing", Outcome.MOVES),
    /** It still hears the others. */
    SENDS_NOTHING("Nothing that the active node sends arrives", Outcome.MOVES),
    /** The group may start on any of them. */
    ALL_NODES_RETURN("All three lose power, and return", Outcome.RECOVERS);

    private static final Duration DISK_FAULT = Duration.ofSeconds(40);
    private static final Duration LOSS = Duration.ofMinutes(2);
    private static final Duration AFTER_OUTAGE = Duration.ofSeconds(3);

    private final String description;
    private final Outcome outcome;

    GreyFailure(String description, Outcome outcome) {
        this.description = description;
        this.outcome = outcome;
    }

    @Override
    public String description() { return description; }

    @Override
    public Outcome outcome() { return outcome; }

    @Override
    public void prepare(OutageTrial trial) {
        trial.cluster.stacked().observeWithout(trial.cluster.activeNode());
        trial.settle();
    }

    @Override
    public void inject(OutageTrial trial, RealNode active, List<RealNode> others) {
        var cluster = trial.cluster;
        switch (this) {
            case STANDBY_DISKS_FULL, ACTIVE_DISK_FULL -> {
                (this == ACTIVE_DISK_FULL ? List.of(active) : others).forEach(RealNode::fillAgentsDisk);
                trial.endure(DISK_FAULT);
                active.powerOff();
            }
            case ACTIVE_DISK_UNWRITABLE -> {
                AgentDisk.setWritable(active, false);
                trial.endure(DISK_FAULT);
                active.powerOff();
            }
            case STANDBY_DISK_UNWRITABLE -> {
                var standby = others.getLast();
                var deadline = Instant.now().plusSeconds(30);
                AgentDisk.setWritable(standby, false);
                trial.awaitCondition("ReadyToFailOver", "False", "The agent on " + standby.name() + " cannot seal");
                trial.require(Instant.now().isBefore(deadline), "the status named the voter too late");
                AgentDisk.setWritable(standby, true);
            }
            case AFTER_API_OUTAGE -> {
                cluster.stacked().stopApiServers();
                trial.pause(trial.round.apiServerOutage());
                cluster.stacked().startApiServers();
                trial.pause(AFTER_OUTAGE);
                active.powerOff();
            }
            case PACKET_LOSS, HEAVY_PACKET_LOSS -> {
                var percent = this == PACKET_LOSS ? 30 : 50;
                dropPackets(cluster, active, percent, percent);
                var begun = Instant.now();
                trial.endure(LOSS);
                trial.require(this != PACKET_LOSS || trial.hasEventSince("PacketLoss", begun)
                        || !cluster.activeNode().equals(active), "no event reported the loss");
                dropPackets(cluster, active, 0, 0);
            }
            case RECEIVES_NOTHING -> dropPackets(cluster, active, 100, 0);
            case SENDS_NOTHING -> dropPackets(cluster, active, 0, 100);
            case ALL_NODES_RETURN -> StackedFailure.blackout(trial, cluster.owners());
        }
    }

    @Override
    public void undo(OutageTrial trial, RealNode active) {
        if (!active.running()) {
            active.boot();
        }
        AgentDisk.setWritable(active, true);
        dropPackets(trial.cluster, active, 0, 0);
    }

    /** The receiver drops a packet, so that its sender gets no error. */
    private static void dropPackets(DatabaseCluster cluster, RealNode faulty, int percentIn, int percentOut) {
        var fromFaulty = "ether saddr " + faulty.shell("cat /sys/class/net/eth0/address").strip();
        drop(faulty, "iifname eth0", percentIn);
        Stream.concat(cluster.ownersExcept(faulty).stream(), Stream.of(cluster.clientNode()))
                .forEach(node -> drop(node, fromFaulty, percentOut));
    }

    private static void drop(RealNode node, String match, int percent) {
        node.shell("nft 'table ip loss; delete table ip loss'");
        if (percent > 0) {
            node.shell(
                    "nft 'table ip loss { chain c { type filter hook prerouting priority -300; %s numgen random mod 100 <= %d drop; }; }'"
                            .formatted(match, percent - 1));
        }
    }
}
