package io.quorate.core.voting;

import java.time.Duration;
import java.util.Optional;

/**
 * A voter's latest vote or seal, like {@code votedFor} in Raft. It is persisted before the response is sent.
 *
 * @param holder the node that may run the group under this epoch; empty if the epoch is sealed
 * @param lock how long each grant of this vote locks the voter
 * @param inheritedLock how long the holder may still rely on this voter's grant for an earlier epoch; zero once
 *     {@code lock} covers that time
 */
public record PersistedVote(long epoch, Optional<Member> holder, Duration lock, Duration inheritedLock) {

    /** The lock of a permanent vote: longer than any machine's uptime. */
    public static final Duration NO_EXPIRY = Duration.ofDays(100_000);

    /** The state of a voter that has never voted. */
    public static final PersistedVote NONE = new PersistedVote(0, Optional.empty(), Duration.ZERO);

    public PersistedVote(long epoch, Optional<Member> holder, Duration lock) {
        this(epoch, holder, lock, Duration.ZERO);
    }

    /** Returns how long a restarted voter must stay locked, because it cannot know when it last granted the vote. */
    Duration lockAfterRestart() {
        return lock.compareTo(inheritedLock) > 0 ? lock : inheritedLock;
    }

    /** Returns whether the vote never expires. */
    public boolean isPermanent() {
        return lock.compareTo(NO_EXPIRY) >= 0;
    }

    boolean isGrantedTo(Member member) {
        return holder.filter(member::equals).isPresent();
    }
}
