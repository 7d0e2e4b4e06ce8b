package io.quorate.core.voting;

import java.time.Duration;
import java.util.Optional;

/**
 * What a voter has said last. It is on its disk before anybody hears it.
 *
 * @param holder who may run the group under this epoch; nobody if empty: the epoch is sealed
 * @param lock for how long a grant of it is kept
 * @param inheritedLock for how long the same node may live by what it was granted before; zero once that has run out
 */
public record PersistedVote(long epoch, Optional<Member> holder, Duration lock, Duration inheritedLock) {

    /** Longer than any machine runs: so long votes count that never run out. */
    public static final Duration NO_EXPIRY = Duration.ofDays(100_000);

    /** Of a voter that was never asked. */
    public static final PersistedVote NONE = new PersistedVote(0, Optional.empty(), Duration.ZERO);

    public PersistedVote(long epoch, Optional<Member> holder, Duration lock) {
        this(epoch, holder, lock, Duration.ZERO);
    }

    /** So long it binds a voter that starts anew, and can't tell when it gave it. */
    Duration lockAfterRestart() {
        return lock.compareTo(inheritedLock) > 0 ? lock : inheritedLock;
    }

    /** Whether it never runs out. */
    boolean isPermanent() {
        return lock.compareTo(NO_EXPIRY) >= 0;
    }

    boolean isGrantedTo(Member member) {
        return holder.filter(member::equals).isPresent();
    }
}
