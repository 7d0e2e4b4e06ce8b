package io.quorate.wire;

import io.quorate.core.voting.LeaseHolder;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VoteRequest;
import io.quorate.core.voting.VotingConfig;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The operator's instructions to one node's agent about one group that lists the node.
 *
 * @param name the group's namespace and name, as in {@code shop/orders-db}
 * @param key the HMAC key that all of the group's nodes share. It is used only with peers that may lack a pair key
 * @param peers the UDP address of the agent on each of the group's nodes, including this one
 * @param epoch the epoch of the group's latest claim, on any node
 * @param config the quorum lease under which this node runs the group. If it is empty, the node only votes, or runs
 *     {@code pods} without self-fencing
 * @param withdrawn whether the operator has turned votes off for this epoch, so that {@code pods} run without
 *     self-fencing
 * @param epochToSeal the epoch up to which the node is asked to stop voting and to seal, or 0
 * @param settledEpochs earlier epochs whose pods are proven stopped, each with the node that ran them
 * @param pods the UIDs of the pods that the operator has admitted to this node under this epoch
 * @param pairKeys this node's key for each of its peers
 * @param stoppedPods the UIDs of the pods whose volumes no kubelet mounts again; empty unless {@code config} has a watchdog
 */
public record Assignment(String groupUid, String name, String key, Map<Member, InetSocketAddress> peers, long epoch,
        Optional<VotingConfig> config, boolean withdrawn, long epochToSeal, Map<Long, String> settledEpochs,
        Set<String> pods, Map<Member, PairKey> pairKeys, Set<String> stoppedPods) {

    public Assignment {
        if (key.isEmpty()) {
            throw new IllegalArgumentException(
                    "The assignment of group " + groupUid + " is rejected because its HMAC key is empty");
        }
        peers = Map.copyOf(peers);
        settledEpochs = Map.copyOf(settledEpochs);
        pods = Set.copyOf(pods);
        pairKeys = Map.copyOf(pairKeys);
        stoppedPods = Set.copyOf(stoppedPods);
    }

    /** Creates an assignment without stopped pods. */
    public Assignment(String groupUid, String name, String key, Map<Member, InetSocketAddress> peers, long epoch,
            Optional<VotingConfig> config, boolean withdrawn, long epochToSeal, Map<Long, String> settledEpochs,
            Set<String> pods, Map<Member, PairKey> pairKeys) {
        this(groupUid, name, key, peers, epoch, config, withdrawn, epochToSeal, settledEpochs, pods, pairKeys,
                Set.of());
    }

    /** Creates an assignment without pair keys. */
    public Assignment(String groupUid, String name, String key, Map<Member, InetSocketAddress> peers, long epoch,
            Optional<VotingConfig> config, boolean withdrawn, long epochToSeal, Map<Long, String> settledEpochs,
            Set<String> pods) {
        this(groupUid, name, key, peers, epoch, config, withdrawn, epochToSeal, settledEpochs, pods, Map.of());
    }

    public Assignment withPairKeys(Map<Member, PairKey> keys) {
        return new Assignment(groupUid, name, key, peers, epoch, config, withdrawn, epochToSeal, settledEpochs, pods,
                keys, stoppedPods);
    }

    public Assignment withStoppedPods(Set<String> uids) {
        return new Assignment(groupUid, name, key, peers, epoch, config, withdrawn, epochToSeal, settledEpochs, pods,
                pairKeys, uids);
    }

    /**
     * Merges a newer assignment into this one. Within an epoch, known peers are kept, because a newly started operator
     * has no report from some agents yet. A withdrawal is also kept, so that a former leader cannot undo it.
     */
    public Assignment updatedBy(Assignment next) {
        if (epoch != next.epoch) {
            return next.withPairKeys(mergedPairKeys(next, next.peers.keySet()));
        }
        var allPeers = new HashMap<>(peers);
        allPeers.putAll(next.peers);
        var isWithdrawn = withdrawn || next.withdrawn;
        return new Assignment(next.groupUid, next.name, next.key, allPeers, next.epoch,
                next.config.filter(_ -> !isWithdrawn),
                isWithdrawn,
                next.epochToSeal, next.settledEpochs, next.pods, mergedPairKeys(next, allPeers.keySet()),
                next.stoppedPods);
    }

    /**
     * After a rollback, the operator of 0.1.0 lists peers without pair keys. This node keeps signing with the keys that it has, because
     * those peers may not have heard from that operator yet.
     */
    private Map<Member, PairKey> mergedPairKeys(Assignment next, Set<Member> retainedPeers) {
        var merged = new HashMap<>(pairKeys);
        merged.keySet().retainAll(retainedPeers);
        merged.replaceAll((peer, known) -> next.peers.containsKey(peer) ? new PairKey(known.key(), false) : known);
        merged.putAll(next.pairKeys);
        return merged;
    }

    /**
     * Restores the holder's config if the operator sent none for the same epoch. A node keeps self-fencing until votes
     * are explicitly withdrawn, because a failover may rely on it.
     */
    public Assignment retainingConfig(Optional<LeaseHolder> holder) {
        return config.isPresent() || withdrawn || pods.isEmpty()
                ? this
                : new Assignment(groupUid, name, key, peers, epoch,
                        holder.filter(h -> !h.released()).map(LeaseHolder::config)
                                .filter(cfg -> cfg.epoch() == epoch),
                        false, epochToSeal, settledEpochs, pods, pairKeys, stoppedPods);
    }

    /**
     * Turns a request for an epoch that is to be sealed into a pre-vote. The vote then becomes free one lock time later, even if its
     * holder still reaches this node.
     */
    public VoteRequest restrict(VoteRequest request) {
        return request.epoch() <= epochToSeal
                ? new VoteRequest(request.requester(), request.epoch(), request.lock(), false)
                : request;
    }

    /**
     * Returns the highest epoch to report to the operator. If the node is assigned an epoch that it has already
     * released, for example after the group's record was lost, it reports the next one. That forces a new epoch,
     * because the voters assume that nothing runs under the released one.
     *
     * @param votedEpoch the epoch of this node's latest vote
     */
    public long latestEpoch(Optional<LeaseHolder> holder, long votedEpoch) {
        var released = config.isPresent()
                && holder.filter(h -> h.released() && h.config().epoch() == epoch).isPresent();
        return Math.max(released ? epoch + 1 : epoch, votedEpoch);
    }

    /**
     * Returns the permit that the group's pods can get on this node now, or empty if the group is not assigned to run
     * here.
     *
     * @param bootId the boot ID of this machine
     * @param holder this node's lease state for the group
     * @param permanent whether the node has a permanent lease
     */
    public Optional<Permit> permit(String bootId, Optional<LeaseHolder> holder, boolean permanent) {
        var expiresAt = config.isPresent() && !permanent
                ? holder.filter(h -> h.config().epoch() == epoch).map(LeaseHolder::runsUntil)
                : Optional.of(config.isEmpty() ? Permit.UNLIMITED : Permit.PERMANENT).filter(_ -> !pods.isEmpty());
        return expiresAt.map(t -> new Permit(groupUid, epoch, bootId, t, false));
    }

    /**
     * Returns a revoked permit for a frozen pod whose group has moved on, as the voters report. A node that cannot reach the operator
     * would otherwise keep the pod, whose open connections would neither get an answer nor fail.
     */
    public static Optional<Permit> superseded(Permit previous, Optional<LeaseHolder> holder, Duration uptime) {
        return holder
                .filter(h -> h.isSuperseded(uptime) && previous.epoch() <= h.config().epoch() && previous.hasExpiry()
                        && uptime.compareTo(previous.expiresAt()) >= 0)
                .map(_ -> previous.asRevoked());
    }

    /**
     * Returns the next permit of a started pod, or empty if its previous permit stays in force. The latter happens
     * after an agent restart, and while a group that ran without votes waits for its first lease.
     *
     * @param offered the result of {@link #permit}
     * @param uptime the time since this machine booted
     */
    public Optional<Permit> nextPermit(String pod, Permit previous, Optional<Permit> offered, Duration uptime) {
        if (previous.revoked() || epoch < previous.epoch()) {
            return Optional.empty();
        }
        var admitted = pods.contains(pod);
        if (!admitted && (epoch > previous.epoch() || epochToSeal >= previous.epoch())) {
            return Optional.of(previous.asRevoked());
        }
        if (previous.isPermanent() && epoch == previous.epoch()) {
            return Optional.empty();
        }
        // A pod that continues under a higher epoch keeps its previous permit until that epoch has a lease.
        return offered.filter(p -> p.expiresAt().isPositive())
                // A pod that is no longer listed may already have a replacement, so it gets no unlimited permit.
                .filter(p -> admitted || p.hasExpiry())
                // Within an epoch, an expiring permit becomes unlimited only by a withdrawal or a permanent lease.
                .filter(p -> p.hasExpiry() || !previous.hasExpiry() || p.epoch() > previous.epoch() || withdrawn
                        || config.isPresent())
                // A permanent lease of an earlier epoch ends after a grace period.
                .or(() -> Optional.of(previous.withExpiry(uptime.plus(LeaseTiming.PERMANENT_LEASE_GRACE)))
                        .filter(_ -> previous.isPermanent()));
    }
}
