package io.quorate.agent.vote;

import io.quorate.core.voting.LeaseHolder;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VoteRequest;
import io.quorate.core.voting.VotingConfig;
import io.quorate.core.voting.VotingParticipant;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * This node's seat in one group. What it promises is on its disk before anybody hears it; nobody waits for the disk to learn what
 * it was granted.
 */
final class GroupVoter {

    private final String group;
    private final VoterStateStore home;
    private final Supplier<Duration> uptime;
    private final AtomicReference<VotingParticipant> seat;
    /** Whoever finds that another writes does not wait for the disk: it is asked again. */
    private final ReentrantLock writing = new ReentrantLock();

    /** @param uptime of this machine */
    GroupVoter(String group, VoterStateStore home, Supplier<Duration> uptime) {
        this.group = group;
        this.home = home;
        this.uptime = uptime;
        seat = new AtomicReference<>(VotingParticipant.restore(home.get(group), uptime.get()));
    }

    /** As it is now. */
    VotingParticipant seat() { return seat.get(); }

    /** By what this node is to run the group, and the votes for it. */
    Optional<LeaseHolder> holder() {
        return seat().holder();
    }

    void begins(long epoch) throws IOException {
        var now = uptime.get();
        promise(s -> s.join(epoch, now));
    }

    void told(VotingConfig licence) throws IOException {
        promise(s -> s.withConfig(licence));
    }

    void ended(long epoch) throws IOException {
        promise(s -> s.release(epoch));
    }

    private void promise(UnaryOperator<VotingParticipant> change) throws IOException {
        writing.lock();
        try {
            keep(change);
        } finally {
            writing.unlock();
        }
    }

    /** Answers may come in meanwhile: they change nothing that is kept. */
    private void keep(UnaryOperator<VotingParticipant> change) throws IOException {
        home.persist(group, change.apply(seat()).persistentState());
        seat.updateAndGet(change);
    }

    void seal(long epoch) throws IOException {
        var now = uptime.get();
        if (seat().sealedEpoch() < epoch && seat().voter().isFree(now) && writing.tryLock()) {
            try {
                keep(s -> s.seal(epoch, now));
            } finally {
                writing.unlock();
            }
        }
    }

    void end(long number) {
        seat.updateAndGet(s -> s.requestPermanentVotes(number));
    }

    /** The next question to all voters, if this node is to run the group. */
    Optional<VoteMessage.Request> asks(long number) {
        var now = uptime.get();
        return seat.updateAndGet(s -> s.recordRequest(number, now)).nextRequest(home.self(), now)
                .map(q -> new VoteMessage.Request(group, number, q.epoch(), q.lock(), q.wantsVote()));
    }

    /** Returns whether enough are there now to ask them for votes, and were not before. */
    boolean answered(Member by, VoteMessage.Response note) {
        var before = seat.getAndUpdate(s -> s.recordResponse(note.number(), by, note.granted(), note.highestEpoch()));
        return !wants(before) && wants(seat());
    }

    private boolean wants(VotingParticipant then) {
        return then.nextRequest(home.self(), uptime.get()).filter(VoteRequest::wantsVote).isPresent();
    }

    /**
     * Empty while the disk is busy with the vote before.
     *
     * @param settled epochs and their nodes, where nothing runs any more
     * @throws IOException if the disk does not keep it: then there is no answer
     */
    Optional<VoteMessage.Response> answer(Member asks, VoteMessage.Request note, Map<Long, String> settled)
            throws IOException {
        if (!writing.tryLock()) {
            return Optional.empty();
        }
        try {
            var answer = seat().respond(new VoteRequest(asks, note.epoch(), note.lock(), note.wantsVote()), uptime.get(),
                    settled);
            keep(s -> s.withVoter(answer.next()));
            return Optional.of(new VoteMessage.Response(group, note.number(), answer.next().highestEpoch(), answer.granted()));
        } finally {
            writing.unlock();
        }
    }

    /** A node will not run the group again: this node's vote is free. It says so again and again. */
    void over(Member by, VoteMessage.Release note) {
        if (writing.tryLock()) {
            try {
                seat.updateAndGet(s -> s.withVoter(s.voter().release(by, note.epoch())));
            } finally {
                writing.unlock();
            }
        }
    }
}
