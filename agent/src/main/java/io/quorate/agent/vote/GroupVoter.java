package io.quorate.agent.vote;

import io.quorate.core.voting.LeaseHolder;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VoteRequest;
import io.quorate.core.voting.VotingConfig;
import io.quorate.core.voting.VotingParticipant;
import io.quorate.wire.Assignment;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Holds this node's {@link VotingParticipant} for one group and makes its changes durable. A vote, seal or release is persisted before it
 * takes effect in memory, so no peer learns of anything that a crash could undo. Votes received from peers are not persisted, so recording
 * a response never waits for the disk.
 */
final class GroupVoter {

    private static final Duration LOCK_POLL_INTERVAL = Duration.ofMillis(1);

    private final String groupUid;
    private final VoterStateStore store;
    private final Supplier<Duration> uptime;
    private final AtomicReference<VotingParticipant> participant;
    /** Serialises changes to the voter. */
    private final ReentrantLock writeLock = new ReentrantLock();
    private volatile Optional<Duration> lastGrant = Optional.empty();

    GroupVoter(String groupUid, VoterStateStore store, Supplier<Duration> uptime) {
        this.groupUid = groupUid;
        this.store = store;
        this.uptime = uptime;
        participant = new AtomicReference<>(VotingParticipant.restore(store.get(groupUid), uptime.get()));
    }

    /** Returns an immutable snapshot of the current state. */
    VotingParticipant participant() {
        return participant.get();
    }

    /** Returns this node's quorum lease, or empty if the node was never assigned to run the group. */
    Optional<LeaseHolder> leaseHolder() {
        return participant().holder();
    }

    /** Returns when this process last granted its vote, if that vote is free now. */
    Optional<Duration> lastExpiredGrant() {
        return lastGrant.filter(_ -> participant().voter().isFree(uptime.get()));
    }

    /** Handles the group's first assignment. A node without persisted state seals all earlier epochs. */
    void join(long epoch) throws IOException {
        var now = uptime.get();
        lockAndPersist(p -> p.join(epoch, now));
    }

    /** Records that this node is assigned to run the group, with these voters. */
    void configure(VotingConfig config) throws IOException {
        lockAndPersist(p -> p.withConfig(config));
    }

    /** Records that this node will never run the group again under this epoch or an earlier one. */
    void releaseLease(long epoch) throws IOException {
        lockAndPersist(p -> p.release(epoch));
    }

    private void lockAndPersist(UnaryOperator<VotingParticipant> change) throws IOException {
        writeLock.lock();
        try {
            persistAndApply(change);
        } finally {
            writeLock.unlock();
        }
    }

    /** Waits for other messages, but not for the disk. A message or seal is dropped then, and the next round repeats it. */
    private boolean lockUnlessWriting() {
        while (!writeLock.tryLock()) {
            if (store.hasUnfinishedWrite(groupUid)) {
                return false;
            }
            LockSupport.parkNanos(LOCK_POLL_INTERVAL.toNanos());
        }
        return true;
    }

    /** Applies the change to the latest state after the write. Responses may arrive meanwhile, but they change no persistent field. */
    private void persistAndApply(UnaryOperator<VotingParticipant> change) throws IOException {
        store.persist(groupUid, change.apply(participant()).persistentState());
        participant.updateAndGet(change);
    }

    /** Refuses all future votes up to this epoch. Does nothing while another node holds this node's vote or a write is in progress. */
    void seal(long epoch) throws IOException {
        var now = uptime.get();
        if (participant().sealedEpoch() < epoch && participant().voter().isFree(now) && lockUnlessWriting()) {
            try {
                persistAndApply(p -> p.seal(epoch, now));
            } finally {
                writeLock.unlock();
            }
        }
    }

    /** Makes the requests from this ID on ask for votes that never expire. */
    void requestPermanentVotes(long requestId) {
        participant.updateAndGet(p -> p.requestPermanentVotes(requestId));
    }

    /** Returns the request to send to all voters, or empty if this node is not assigned to run the group. */
    Optional<VoteMessage.Request> nextRequest(long requestId) {
        var now = uptime.get();
        return participant.updateAndGet(p -> p.recordRequest(requestId, now)).nextRequest(store.self(), now)
                .map(r -> new VoteMessage.Request(groupUid, requestId, r.epoch(), r.lock(), r.wantsVote()));
    }

    /** Returns true if this response completes the pre-vote, so that real votes can be requested now. */
    boolean recordResponse(Member voter, VoteMessage.Response response) {
        var before = participant.getAndUpdate(
                p -> p.recordResponse(response.requestId(), voter, response.granted(), response.highestEpoch()));
        return !wantsVotes(before) && wantsVotes(participant());
    }

    private boolean wantsVotes(VotingParticipant state) {
        return state.nextRequest(store.self(), uptime.get()).filter(VoteRequest::wantsVote).isPresent();
    }

    /**
     * Decides on a vote request and persists the vote.
     *
     * @return the response, or empty if a previous write is still in progress
     * @throws IOException if the vote cannot be persisted; the caller must not respond
     */
    Optional<VoteMessage.Response> respond(Member requester, VoteMessage.Request request, Assignment assignment)
            throws IOException {
        if (!lockUnlessWriting()) {
            return Optional.empty();
        }
        try {
            var decision = participant().respond(
                    assignment
                            .restrict(new VoteRequest(requester, request.epoch(), request.lock(), request.wantsVote())),
                    uptime.get(),
                    assignment.settledEpochs());
            persistAndApply(p -> p.withVoter(decision.next()));
            if (decision.granted()) {
                lastGrant = Optional.of(uptime.get());
            }
            return Optional.of(new VoteMessage.Response(groupUid, request.requestId(), decision.next().highestEpoch(),
                    decision.granted()));
        } finally {
            writeLock.unlock();
        }
    }

    /** Frees this node's vote if the sender holds it. The sender repeats the message every round, so one may be dropped. */
    void onRelease(Member sender, VoteMessage.Release release) {
        if (lockUnlessWriting()) {
            try {
                participant.updateAndGet(p -> p.withVoter(p.voter().release(sender, release.epoch())));
            } finally {
                writeLock.unlock();
            }
        }
    }
}
