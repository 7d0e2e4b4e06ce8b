package io.quorate.wire;

import io.quorate.core.voting.LeaseHolder;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a node is told of one group that lists it.
 *
 * @param groupUid its uid
 * @param name its namespace and name, as in {@code shop/orders-db}
 * @param key that only the group's owners have
 * @param peers where their agents listen
 * @param epoch of the last claim, on whatever node
 * @param config by whose votes this node is to run the group. Without one, what was let through runs as it would without agents
 * @param withdrawn whether votes count no more under that epoch: what was let through runs as it would without agents
 * @param epochToSeal up to which epoch nobody is to run the group any more; 0 if that is not asked for
 * @param settledEpochs earlier epochs and their nodes, where that ran before, and nothing runs any more
 * @param pods that were let through to this node under that epoch, by uid
 */
public record Assignment(String groupUid, String name, String key, Map<Member, InetSocketAddress> peers, long epoch,
        Optional<VotingConfig> config, boolean withdrawn, long epochToSeal, Map<Long, String> settledEpochs, Set<String> pods) {

    public Assignment {
        if (key.isEmpty()) {
            throw new IllegalArgumentException("group " + groupUid + " has an empty key");
        }
        peers = Map.copyOf(peers);
        settledEpochs = Map.copyOf(settledEpochs);
        pods = Set.copyOf(pods);
    }

    /**
     * What counts once it is told again. Under the same epoch an operator that has just begun has not heard of all agents yet: what was
     * told of them counts. One that has ended, and does not know it, can't take back that votes do not count.
     */
    public Assignment updatedBy(Assignment next) {
        if (epoch != next.epoch) {
            return next;
        }
        var all = new HashMap<>(peers);
        all.putAll(next.peers);
        var without = withdrawn || next.withdrawn;
        return new Assignment(next.groupUid, next.name, next.key, all, next.epoch, next.config.filter(_ -> !without),
                without,
                next.epochToSeal, next.settledEpochs, next.pods);
    }

    /** Who runs a group by votes goes on to do so until he is told that they do not count: others rest on it. */
    public Assignment retainingConfig(Optional<LeaseHolder> holder) {
        return config.isPresent() || withdrawn || pods.isEmpty()
                ? this
                : new Assignment(groupUid, name, key, peers, epoch,
                        holder.filter(h -> !h.released()).map(LeaseHolder::config)
                                .filter(l -> l.epoch() == epoch),
                        false, epochToSeal, settledEpochs, pods);
    }

    /**
     * The last epoch that this node knows of. If it is to run the group under one that it has said to be over, as when the group's
     * record was lost, another has to begin: the others believe that nothing runs under this one.
     *
     * @param voted the last one that it gave its vote for
     */
    public long latestEpoch(Optional<LeaseHolder> holder, long voted) {
        var over = config.isPresent() && holder.filter(h -> h.released() && h.config().epoch() == epoch).isPresent();
        return Math.max(over ? epoch + 1 : epoch, voted);
    }

    /**
     * What the group's pods are permitted here now; empty if it is not to run here at all.
     *
     * @param boot of this machine
     * @param holder what this node has votes for
     * @param forGood whether it has votes that never run out
     */
    public Optional<Permit> permit(String boot, Optional<LeaseHolder> holder, boolean forGood) {
        var until = config.isPresent() && !forGood
                ? holder.filter(h -> h.config().epoch() == epoch).map(LeaseHolder::expiresAt)
                : Optional.of(config.isEmpty() ? Permit.UNLIMITED : Permit.PERMANENT).filter(_ -> !pods.isEmpty());
        return until.map(t -> new Permit(groupUid, epoch, boot, t, false));
    }

    /**
     * What a pod that was started is permitted next. Empty if nothing new is known: what was permitted last holds up to its end. So it
     * is after a start of the agent, and while a group that runs without votes is to get used to them.
     *
     * @param now what the group's pods are permitted here now
     * @param uptime of this machine
     */
    public Optional<Permit> nextPermit(String pod, Permit before, Optional<Permit> now, Duration uptime) {
        if (before.revoked() || epoch < before.epoch()) {
            return Optional.empty();
        }
        var here = pods.contains(pod);
        if (!here && (epoch > before.epoch() || epochToSeal >= before.epoch())) {
            return Optional.of(before.asRevoked());
        }
        if (before.isPermanent() && epoch == before.epoch()) {
            return Optional.empty();
        }
        // What runs on under a later epoch keeps the permit that it has until there are votes for that one.
        return now.filter(p -> p.expiresAt().isPositive())
                // An earlier one of this epoch may have been replaced already.
                .filter(p -> here || p.hasExpiry())
                .filter(p -> p.hasExpiry() || !before.hasExpiry() || p.epoch() > before.epoch() || withdrawn
                        || config.isPresent())
                .or(() -> Optional.of(before.withExpiry(uptime.plus(LeaseTiming.PERMANENT_LEASE_GRACE))).filter(_ -> before.isPermanent()));
    }
}
