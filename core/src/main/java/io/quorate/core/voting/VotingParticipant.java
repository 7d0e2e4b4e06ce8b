package io.quorate.core.voting;

import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * A node's complete voting state for one group: its own vote and, if it is assigned to run the group, the votes that it
 * has received.
 *
 * <p>All times are readings of this node's clock, counted from boot.
 *
 * @param holder empty if the node was never assigned to run the group
 * @param sealedEpoch the highest epoch that this node has sealed since its agent started
 * @param firstPermanentRequest the number of the first request for permanent votes; empty unless the agent is shutting
 *     down
 * @param permanentVoters the voters that have granted a permanent vote for the holder's epoch
 */
public record VotingParticipant(Voter voter, Optional<LeaseHolder> holder, long sealedEpoch,
        OptionalLong firstPermanentRequest,
        Set<Member> permanentVoters) {

    public VotingParticipant {
        permanentVoters = Set.copyOf(permanentVoters);
    }

    /** Restores the participant from persisted state after an agent restart. */
    public static VotingParticipant restore(VoterState state, Duration now) {
        return new VotingParticipant(Voter.restore(state.vote(), now),
                state.config().map(config -> LeaseHolder.restore(config, state.released())), 0, OptionalLong.empty(),
                Set.of());
    }

    /** Returns the state that must be persisted before any message that depends on it is sent. */
    public VoterState persistentState() {
        return new VoterState(voter.vote(), holder.map(LeaseHolder::config),
                holder.filter(LeaseHolder::released).isPresent());
    }

    /**
     * Joins the group at its current epoch. A node without persisted state may have voted before and deleted that
     * state, so it seals all earlier epochs.
     */
    public VotingParticipant join(long epoch, Duration now) {
        return persistentState().equals(VoterState.NONE) ? withVoter(voter.seal(epoch - 1, now).next()) : this;
    }

    /** Assigns this node to run the group. Permanent votes do not carry over to a new epoch. */
    public VotingParticipant withConfig(VotingConfig config) {
        var next = holder.map(h -> h.withConfig(config)).orElse(LeaseHolder.of(config));
        var sameEpoch = holder.filter(h -> h.config().epoch() == next.config().epoch()).isPresent();
        return new VotingParticipant(voter, Optional.of(next), sealedEpoch, firstPermanentRequest,
                sameEpoch ? permanentVoters : Set.of());
    }

    /** Releases the lease if its epoch is at most the given one. The group's pods on this node must have terminated. */
    public VotingParticipant release(long epoch) {
        return withHolder(holder.map(h -> h.config().epoch() <= epoch ? h.release() : h));
    }

    /** Seals all epochs up to the given one. Nothing changes while the voter is locked. */
    public VotingParticipant seal(long epoch, Duration now) {
        var response = voter.seal(epoch, now);
        return sealedEpoch < epoch && response.granted()
                ? new VotingParticipant(response.next(), holder, epoch, firstPermanentRequest, permanentVoters)
                : this;
    }

    /**
     * Requests permanent votes from the given request number on, because the agent is shutting down and cannot renew
     * the lease.
     */
    public VotingParticipant requestPermanentVotes(long number) {
        // Another thread may already have used higher numbers to request expiring votes, so skip those. Numbers are
        // compared by subtraction because they can overflow.
        var next = holder.stream().flatMap(h -> h.pendingRequests().keySet().stream())
                .reduce(number, (a, b) -> b - a >= 0 ? b + 1 : a);
        return firstPermanentRequest.isPresent()
                ? this
                : new VotingParticipant(voter, holder, sealedEpoch, OptionalLong.of(next), permanentVoters);
    }

    /** Returns whether a majority has granted permanent votes for the current epoch. */
    public boolean hasPermanentLease() {
        return holder.filter(h -> !h.released() && h.config().isMajority(permanentVoters)).isPresent();
    }

    /**
     * Returns whether an earlier agent on this node asked for permanent votes in the holder's epoch. The epoch may then be impossible
     * to seal, although a reboot has deleted the permits that showed it.
     */
    public boolean hasInheritedPermanentVotes() {
        return firstPermanentRequest.isEmpty() && voter.vote().isPermanent()
                && holder.filter(h -> !h.released() && h.config().epoch() == voter.vote().epoch()).isPresent();
    }

    /** Records that a request was sent to all voters. */
    public VotingParticipant recordRequest(long number, Duration now) {
        return withHolder(holder.map(h -> h.recordRequest(number, now)));
    }

    /** Returns the request to send in this round, or empty if the node is not a holder or has released its lease. */
    public Optional<VoteRequest> nextRequest(Member self, Duration now) {
        return holder.filter(h -> !h.released()).map(h -> h.nextRequest(self, now))
                .map(request -> firstPermanentRequest.isPresent()
                        ? new VoteRequest(request.requester(), request.epoch(), PersistedVote.NO_EXPIRY,
                                request.wantsVote())
                        : request);
    }

    /**
     * Records a voter's response.
     *
     * @param highestEpoch the highest epoch for which the voter has recently been asked to vote
     */
    public VotingParticipant recordResponse(long number, Member from, boolean granted, long highestEpoch) {
        var next = withHolder(holder.map(h -> h.recordResponse(number, from, granted, highestEpoch)));
        // Requests for an earlier epoch are no longer pending, so a late response to one is not a permanent vote.
        var pending = holder.filter(h -> h.pendingRequests().containsKey(number)).isPresent();
        if (!granted || !pending || firstPermanentRequest.isEmpty() || number - firstPermanentRequest.getAsLong() < 0) {
            return next;
        }
        var voters = new HashSet<>(permanentVoters);
        voters.add(from);
        return new VotingParticipant(voter, next.holder(), sealedEpoch, firstPermanentRequest, voters);
    }

    /**
     * Computes the response to a request. The caller persists the new vote and applies it with {@link #withVoter}.
     *
     * @param settledEpochs see {@link Voter#respond}
     */
    public Voter.Response respond(VoteRequest request, Duration now, Map<Long, String> settledEpochs) {
        return voter.respond(request, now, settledEpochs);
    }

    public VotingParticipant withVoter(Voter next) {
        return new VotingParticipant(next, holder, sealedEpoch, firstPermanentRequest, permanentVoters);
    }

    /**
     * Returns whether this node's vote is granted and will expire. Its holder may still need to make the vote
     * permanent, so an agent that shuts down waits.
     */
    public boolean hasExpiringGrant(Duration now) {
        return !voter.isFree(now) && !voter.vote().isPermanent();
    }

    /** Returns whether this node's vote never expires, so that it cannot seal the epoch. */
    public boolean hasPermanentGrant(Duration now) {
        return !voter.isFree(now) && voter.vote().isPermanent();
    }

    /** Returns the member to which the voter is locked, if any. */
    public Optional<Member> currentGrantee(Duration now) {
        return voter.isFree(now) ? Optional.empty() : voter.vote().holder();
    }

    private VotingParticipant withHolder(Optional<LeaseHolder> next) {
        return new VotingParticipant(voter, next, sealedEpoch, firstPermanentRequest, permanentVoters);
    }
}
