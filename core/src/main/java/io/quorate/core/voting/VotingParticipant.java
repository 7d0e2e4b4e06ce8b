package io.quorate.core.voting;

import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * What a node has to do with who runs one group: its own vote, and, where it is to run the group, the votes that it was given.
 *
 * <p>All times are the node's own, since it booted.
 *
 * @param sealedEpoch up to this epoch nobody runs the group any more, as far as this vote goes
 * @param firstPermanentRequest the first question that asked for votes that never run out
 * @param permanentVoters who has given such a vote
 */
public record VotingParticipant(Voter voter, Optional<LeaseHolder> holder, long sealedEpoch, OptionalLong firstPermanentRequest,
        Set<Member> permanentVoters) {

    public VotingParticipant {
        permanentVoters = Set.copyOf(permanentVoters);
    }

    /** Of a node that begins anew, with what it has not forgotten. */
    public static VotingParticipant restore(VoterState promises, Duration now) {
        return new VotingParticipant(Voter.restore(promises.vote(), now),
                promises.config().map(l -> LeaseHolder.restore(l, promises.released())), 0, OptionalLong.empty(),
                Set.of());
    }

    /** It has to be on disk before anybody hears of it. */
    public VoterState persistentState() {
        return new VoterState(voter.vote(), holder.map(LeaseHolder::config),
                holder.filter(LeaseHolder::released).isPresent());
    }

    /** It is told of the group. What it may have promised before, and has forgotten, was for earlier epochs: none gets its vote again. */
    public VotingParticipant join(long epoch, Duration now) {
        return persistentState().equals(VoterState.NONE) ? withVoter(voter.seal(epoch - 1, now).next()) : this;
    }

    /** It is to run the group. What others have promised for good, they have for the epoch before. */
    public VotingParticipant withConfig(VotingConfig licence) {
        var next = holder.map(h -> h.withConfig(licence)).orElse(LeaseHolder.of(licence));
        var same = holder.filter(h -> h.config().epoch() == next.config().epoch()).isPresent();
        return new VotingParticipant(voter, Optional.of(next), sealedEpoch, firstPermanentRequest, same ? permanentVoters : Set.of());
    }

    /** What ran here up to this epoch is gone, and nothing follows under it. */
    public VotingParticipant release(long epoch) {
        return withHolder(holder.map(h -> h.config().epoch() <= epoch ? h.release() : h));
    }

    /** From now on nobody gets its vote up to an epoch. Nothing changes while somebody has it. */
    public VotingParticipant seal(long epoch, Duration now) {
        var answer = voter.seal(epoch, now);
        return sealedEpoch < epoch && answer.granted()
                ? new VotingParticipant(answer.next(), holder, epoch, firstPermanentRequest, permanentVoters)
                : this;
    }

    /** It will not be here to ask again: from the question with this number on it asks for votes that never run out. */
    public VotingParticipant requestPermanentVotes(long number) {
        // Others may have been asked meanwhile, for votes that do run out.
        var next = holder.stream().flatMap(h -> h.pendingRequests().keySet().stream())
                .reduce(number, (a, b) -> b - a >= 0 ? b + 1 : a);
        return firstPermanentRequest.isPresent() ? this : new VotingParticipant(voter, holder, sealedEpoch, OptionalLong.of(next), permanentVoters);
    }

    /** Whether enough others have promised never to have the group run elsewhere under this epoch. */
    public boolean hasPermanentLease() {
        return holder.filter(h -> !h.released() && h.config().isMajority(permanentVoters)).isPresent();
    }

    /** It asks all voters. */
    public VotingParticipant recordRequest(long number, Duration now) {
        return withHolder(holder.map(h -> h.recordRequest(number, now)));
    }

    /** What it asks; empty if it is not to run the group. */
    public Optional<VoteRequest> nextRequest(Member self, Duration now) {
        return holder.filter(h -> !h.released()).map(h -> h.nextRequest(self, now)).map(q -> firstPermanentRequest.isPresent()
                ? new VoteRequest(q.requester(), q.epoch(), PersistedVote.NO_EXPIRY, q.wantsVote())
                : q);
    }

    /** @param highest epoch that the voter knows of */
    public VotingParticipant recordResponse(long number, Member by, boolean yes, long highest) {
        var next = withHolder(holder.map(h -> h.recordResponse(number, by, yes, highest)));
        // What was asked for an earlier epoch is known no more.
        var known = holder.filter(h -> h.pendingRequests().containsKey(number)).isPresent();
        if (!yes || !known || firstPermanentRequest.isEmpty() || number - firstPermanentRequest.getAsLong() < 0) {
            return next;
        }
        var more = new HashSet<>(permanentVoters);
        more.add(by);
        return new VotingParticipant(voter, next.holder(), sealedEpoch, firstPermanentRequest, more);
    }

    /**
     * Another asks for its vote.
     *
     * @param settled epochs and their nodes, where nothing runs any more
     */
    public Voter.Response respond(VoteRequest question, Duration now, Map<Long, String> settled) {
        return voter.respond(question, now, settled);
    }

    /** The same, with the vote that it has given now. */
    public VotingParticipant withVoter(Voter next) {
        return new VotingParticipant(next, holder, sealedEpoch, firstPermanentRequest, permanentVoters);
    }

    /** Whether anybody may still want its vote for good. */
    public boolean hasExpiringGrant(Duration now) {
        return !voter.isFree(now) && !voter.vote().isPermanent();
    }

    /** Who has its vote now. */
    public Optional<Member> currentGrantee(Duration now) {
        return voter.isFree(now) ? Optional.empty() : voter.vote().holder();
    }

    private VotingParticipant withHolder(Optional<LeaseHolder> next) {
        return new VotingParticipant(voter, next, sealedEpoch, firstPermanentRequest, permanentVoters);
    }
}
