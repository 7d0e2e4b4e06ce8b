package io.quorate.wire;

import io.quorate.core.voting.PersistedVote;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * States how long the processes of a pod may run. The agent writes one permit file per pod. The agent and its guard
 * process freeze the pod's cgroup while the permit is not valid.
 *
 * @param epoch the epoch under which the pod runs
 * @param bootId the boot ID of the machine. A reboot invalidates the permit, because it resets the clock
 * @param expiresAt the machine's uptime at which the permit expires
 * @param revoked whether the pod may never run again
 */
public record Permit(String groupUid, long epoch, String bootId, Duration expiresAt, boolean revoked) {

    /** The expiry for pods that run without votes: longer than any machine's uptime. */
    public static final Duration UNLIMITED = PersistedVote.NO_EXPIRY;

    /**
     * The expiry for pods with a permanent lease, which an agent obtains before it is removed from its node. It is as
     * unreachable as {@link #UNLIMITED}, and differs only so that the two cases can be told apart.
     */
    public static final Duration PERMANENT = UNLIMITED.plusDays(1);

    private static final Pattern LINE = Pattern.compile("(\\S+) (\\d{1,18}) (\\S+) (\\d{1,15}) (runs|over)\n");

    public boolean isValid(String currentBootId, Duration uptime) {
        return !revoked && bootId.equals(currentBootId) && uptime.compareTo(expiresAt) < 0;
    }

    /** Returns whether the permit must be renewed to keep the pod's cgroup from being frozen. */
    public boolean hasExpiry() {
        return !revoked && expiresAt.compareTo(UNLIMITED) < 0;
    }

    /** Returns whether the permit rests on a permanent lease, which lasts as long as its epoch. */
    public boolean isPermanent() {
        return !revoked && expiresAt.equals(PERMANENT);
    }

    /** Returns an expired copy. The pod's cgroup is frozen, but a later permit can thaw it. */
    public Permit asExpired() {
        return new Permit(groupUid, epoch, bootId, Duration.ZERO, false);
    }

    Permit withExpiry(Duration end) {
        return new Permit(groupUid, epoch, bootId, end, revoked);
    }

    /** Returns an unlimited copy that belongs to no group, for a pod that keeps running after its group was deleted. */
    public Permit asReleased() {
        return new Permit("-", epoch, bootId, UNLIMITED, revoked);
    }

    /** Returns a copy under which the pod never runs again. */
    public Permit asRevoked() {
        return new Permit(groupUid, epoch, bootId, Duration.ZERO, true);
    }

    /**
     * Returns the content of the permit file: one line with group UID, epoch, boot ID, expiry in milliseconds, and
     * {@code runs} or, if revoked, {@code over}. The format must not change.
     */
    public String format() {
        return groupUid + " " + epoch + " " + bootId + " " + expiresAt.toMillis() + (revoked ? " over\n" : " runs\n");
    }

    /** Parses the output of {@link #format}. Returns empty for anything else, such as a partly written line. */
    public static Optional<Permit> parse(String text) {
        var matcher = LINE.matcher(text);
        return matcher.matches()
                ? Optional.of(new Permit(matcher.group(1), Long.parseLong(matcher.group(2)), matcher.group(3),
                        Duration.ofMillis(Long.parseLong(matcher.group(4))), matcher.group(5).equals("over")))
                : Optional.empty();
    }
}
