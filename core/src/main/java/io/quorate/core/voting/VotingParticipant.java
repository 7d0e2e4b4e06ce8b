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
 * @param sealed up to this epoch nobody runs the group any more, as far as this vote goes
 * @param last the first question that asked for votes that never run out
 * @param lasting who has given such a vote
 */
public record VotingParticipant(Voter voter, Optional<LeaseHolder> holder, long sealed, OptionalLong last,
        Set<Member> lasting) {

    public VotingParticipant {
        lasting = Set.copyOf(lasting);
    }

    /** Of a node that begins anew, with what it has not forgotten. */
    public static VotingParticipant started(VoterState promises, Duration now) {
        return new VotingParticipant(Voter.started(promises.word(), now),
                promises.licence().map(l -> LeaseHolder.started(l, promises.over())), 0, OptionalLong.empty(),
                Set.of());
    }

    /** It has to be on disk before anybody hears of it. */
    public VoterState promises() {
        return new VoterState(voter.word(), holder.map(LeaseHolder::licence),
                holder.filter(LeaseHolder::over).isPresent());
    }

    /** It is told of the group. What it may have promised before, and has forgotten, was for earlier epochs: none gets its vote again. */
    public VotingParticipant begins(long epoch, Duration now) {
        return promises().equals(VoterState.NONE) ? votes(voter.seal(epoch - 1, now).next()) : this;
    }

    /** It is to run the group. What others have promised for good, they have for the epoch before. */
    public VotingParticipant told(VotingConfig licence) {
        var next = holder.map(h -> h.told(licence)).orElse(LeaseHolder.of(licence));
        var same = holder.filter(h -> h.licence().epoch() == next.licence().epoch()).isPresent();
        return new VotingParticipant(voter, Optional.of(next), sealed, last, same ? lasting : Set.of());
    }

    /** What ran here up to this epoch is gone, and nothing follows under it. */
    public VotingParticipant ended(long epoch) {
        return with(holder.map(h -> h.licence().epoch() <= epoch ? h.ended() : h));
    }

    /** From now on nobody gets its vote up to an epoch. Nothing changes while somebody has it. */
    public VotingParticipant seal(long epoch, Duration now) {
        var answer = voter.seal(epoch, now);
        return sealed < epoch && answer.yes()
                ? new VotingParticipant(answer.next(), holder, epoch, last, lasting)
                : this;
    }

    /** It will not be here to ask again: from the question with this number on it asks for votes that never run out. */
    public VotingParticipant ends(long number) {
        // Others may have been asked meanwhile, for votes that do run out.
        var next = holder.stream().flatMap(h -> h.asked().keySet().stream())
                .reduce(number, (a, b) -> b - a >= 0 ? b + 1 : a);
        return last.isPresent() ? this : new VotingParticipant(voter, holder, sealed, OptionalLong.of(next), lasting);
    }

    /** Whether enough others have promised never to have the group run elsewhere under this epoch. */
    public boolean forGood() {
        return holder.filter(h -> !h.over() && h.licence().grants(lasting)).isPresent();
    }

    /** It asks all voters. */
    public VotingParticipant asks(long number, Duration now) {
        return with(holder.map(h -> h.asks(number, now)));
    }

    /** What it asks; empty if it is not to run the group. */
    public Optional<VoteRequest> question(Member self, Duration now) {
        return holder.filter(h -> !h.over()).map(h -> h.question(self, now)).map(q -> last.isPresent()
                ? new VoteRequest(q.asks(), q.epoch(), PersistedVote.ALWAYS, q.votes())
                : q);
    }

    /** @param highest epoch that the voter knows of */
    public VotingParticipant answered(long number, Member by, boolean yes, long highest) {
        var next = with(holder.map(h -> h.answered(number, by, yes, highest)));
        // What was asked for an earlier epoch is known no more.
        var known = holder.filter(h -> h.asked().containsKey(number)).isPresent();
        if (!yes || !known || last.isEmpty() || number - last.getAsLong() < 0) {
            return next;
        }
        var more = new HashSet<>(lasting);
        more.add(by);
        return new VotingParticipant(voter, next.holder(), sealed, last, more);
    }

    /**
     * Another asks for its vote.
     *
     * @param settled epochs and their nodes, where nothing runs any more
     */
    public Voter.Answer answer(VoteRequest question, Duration now, Map<Long, String> settled) {
        return voter.answer(question, now, settled);
    }

    /** The same, with the vote that it has given now. */
    public VotingParticipant votes(Voter next) {
        return new VotingParticipant(next, holder, sealed, last, lasting);
    }

    /** Whether anybody may still want its vote for good. */
    public boolean owes(Duration now) {
        return !voter.free(now) && !voter.word().forGood();
    }

    /** Who has its vote now. */
    public Optional<Member> given(Duration now) {
        return voter.free(now) ? Optional.empty() : voter.word().holder();
    }

    private VotingParticipant with(Optional<LeaseHolder> next) {
        return new VotingParticipant(voter, next, sealed, last, lasting);
    }
}
