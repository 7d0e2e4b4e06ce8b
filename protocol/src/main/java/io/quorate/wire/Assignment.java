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
 * @param group its uid
 * @param name its namespace and name, as in {@code shop/orders-db}
 * @param key that only the group's owners have
 * @param owners where their agents listen
 * @param epoch of the last claim, on whatever node
 * @param licence by whose votes this node is to run the group. Without one, what was let through runs as it would without agents
 * @param withdrawn whether votes count no more under that epoch: what was let through runs as it would without agents
 * @param sealed up to which epoch nobody is to run the group any more; 0 if that is not asked for
 * @param settled earlier epochs and their nodes, where that ran before, and nothing runs any more
 * @param pods that were let through to this node under that epoch, by uid
 */
public record Assignment(String group, String name, String key, Map<Member, InetSocketAddress> owners, long epoch,
        Optional<VotingConfig> licence, boolean withdrawn, long sealed, Map<Long, String> settled, Set<String> pods) {

    public Assignment {
        if (key.isEmpty()) {
            throw new IllegalArgumentException("group " + group + " has an empty key");
        }
        owners = Map.copyOf(owners);
        settled = Map.copyOf(settled);
        pods = Set.copyOf(pods);
    }

    /**
     * What counts once it is told again. Under the same epoch an operator that has just begun has not heard of all agents yet: what was
     * told of them counts. One that has ended, and does not know it, can't take back that votes do not count.
     */
    public Assignment again(Assignment next) {
        if (epoch != next.epoch) {
            return next;
        }
        var all = new HashMap<>(owners);
        all.putAll(next.owners);
        var without = withdrawn || next.withdrawn;
        return new Assignment(next.group, next.name, next.key, all, next.epoch, next.licence.filter(_ -> !without),
                without,
                next.sealed, next.settled, next.pods);
    }

    /** Who runs a group by votes goes on to do so until he is told that they do not count: others rest on it. */
    public Assignment bound(Optional<LeaseHolder> holder) {
        return licence.isPresent() || withdrawn || pods.isEmpty()
                ? this
                : new Assignment(group, name, key, owners, epoch,
                        holder.filter(h -> !h.over()).map(LeaseHolder::licence)
                                .filter(l -> l.epoch() == epoch),
                        false, sealed, settled, pods);
    }

    /**
     * The last epoch that this node knows of. If it is to run the group under one that it has said to be over, as when the group's
     * record was lost, another has to begin: the others believe that nothing runs under this one.
     *
     * @param voted the last one that it gave its vote for
     */
    public long latest(Optional<LeaseHolder> holder, long voted) {
        var over = licence.isPresent() && holder.filter(h -> h.over() && h.licence().epoch() == epoch).isPresent();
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
        var until = licence.isPresent() && !forGood
                ? holder.filter(h -> h.licence().epoch() == epoch).map(LeaseHolder::until)
                : Optional.of(licence.isEmpty() ? Permit.ALWAYS : Permit.FOR_GOOD).filter(_ -> !pods.isEmpty());
        return until.map(t -> new Permit(group, epoch, boot, t, false));
    }

    /**
     * What a pod that was started is permitted next. Empty if nothing new is known: what was permitted last holds up to its end. So it
     * is after a start of the agent, and while a group that runs without votes is to get used to them.
     *
     * @param now what the group's pods are permitted here now
     * @param uptime of this machine
     */
    public Optional<Permit> next(String pod, Permit before, Optional<Permit> now, Duration uptime) {
        if (before.over() || epoch < before.epoch()) {
            return Optional.empty();
        }
        var here = pods.contains(pod);
        if (!here && (epoch > before.epoch() || sealed >= before.epoch())) {
            return Optional.of(before.ended());
        }
        if (before.forGood() && epoch == before.epoch()) {
            return Optional.empty();
        }
        // What runs on under a later epoch keeps the permit that it has until there are votes for that one.
        return now.filter(p -> p.until().isPositive())
                // An earlier one of this epoch may have been replaced already.
                .filter(p -> here || p.runsOut())
                .filter(p -> p.runsOut() || !before.runsOut() || p.epoch() > before.epoch() || withdrawn
                        || licence.isPresent())
                .or(() -> Optional.of(before.upTo(uptime.plus(LeaseTiming.AFTERWARDS))).filter(_ -> before.forGood()));
    }
}
