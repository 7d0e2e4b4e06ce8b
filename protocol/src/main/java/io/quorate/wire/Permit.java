package io.quorate.wire;

import io.quorate.core.voting.PersistedVote;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * For how long the processes of a pod may run.
 *
 * @param groupUid uid of its group
 * @param epoch that it was let through under
 * @param bootId of the machine: what was permitted before it was switched off is permitted no more
 * @param expiresAt since that boot
 * @param revoked whether they never may again
 */
public record Permit(String groupUid, long epoch, String bootId, Duration expiresAt, boolean revoked) {

    /** For groups that need no votes: longer than any machine runs. */
    public static final Duration UNLIMITED = PersistedVote.NO_EXPIRY;

    /** The same for those whose node's agent was taken away: most others have promised never to vote for another under this epoch. */
    public static final Duration PERMANENT = UNLIMITED.plusDays(1);

    private static final Pattern LINE = Pattern.compile("(\\S+) (\\d{1,18}) (\\S+) (\\d{1,15}) (runs|over)\n");

    public boolean isValid(String thisBoot, Duration uptime) {
        return !revoked && bootId.equals(thisBoot) && uptime.compareTo(expiresAt) < 0;
    }

    /** Whether somebody has to see to it that they halt one day. */
    public boolean hasExpiry() {
        return !revoked && expiresAt.compareTo(UNLIMITED) < 0;
    }

    /** Whatever votes it gets, nobody else would ever get any: what keeps it is its epoch. */
    public boolean isPermanent() {
        return !revoked && expiresAt.equals(PERMANENT);
    }

    /** Not now. */
    public Permit asExpired() { return new Permit(groupUid, epoch, bootId, Duration.ZERO, false); }

    /** The same, and no longer than up to a time. */
    Permit withExpiry(Duration end) {
        return new Permit(groupUid, epoch, bootId, end, revoked);
    }

    /** For as long as it likes: whatever its group was told before concerns it no more. */
    public Permit asReleased() {
        return new Permit("-", epoch, bootId, UNLIMITED, revoked);
    }

    public Permit asRevoked() { return new Permit(groupUid, epoch, bootId, Duration.ZERO, true); }

    /** One line. */
    public String format() {
        return groupUid + " " + epoch + " " + bootId + " " + expiresAt.toMillis() + (revoked ? " over\n" : " runs\n");
    }

    /** Empty for what is not a whole line of that kind. */
    public static Optional<Permit> parse(String text) {
        var found = LINE.matcher(text);
        return found.matches()
                ? Optional.of(new Permit(found.group(1), Long.parseLong(found.group(2)), found.group(3),
                        Duration.ofMillis(Long.parseLong(found.group(4))), found.group(5).equals("over")))
                : Optional.empty();
    }
}
