package io.quorate.wire;

import io.quorate.core.voting.PersistedVote;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * For how long the processes of a pod may run.
 *
 * @param group uid of its group
 * @param epoch that it was let through under
 * @param boot of the machine: what was permitted before it was switched off is permitted no more
 * @param until since that boot
 * @param over whether they never may again
 */
public record Permit(String group, long epoch, String boot, Duration until, boolean over) {

    /** For groups that need no votes: longer than any machine runs. */
    public static final Duration ALWAYS = PersistedVote.ALWAYS;

    /** The same for those whose node's agent was taken away: most others have promised never to vote for another under this epoch. */
    public static final Duration FOR_GOOD = ALWAYS.plusDays(1);

    private static final Pattern TEXT = Pattern.compile("(\\S+) (\\d{1,18}) (\\S+) (\\d{1,15}) (runs|over)\n");

    public boolean holds(String thisBoot, Duration uptime) {
        return !over && boot.equals(thisBoot) && uptime.compareTo(until) < 0;
    }

    /** Whether somebody has to see to it that they halt one day. */
    public boolean runsOut() {
        return !over && until.compareTo(ALWAYS) < 0;
    }

    /** Whatever votes it gets, nobody else would ever get any: what keeps it is its epoch. */
    public boolean forGood() {
        return !over && until.equals(FOR_GOOD);
    }

    /** Not now. */
    public Permit halted() { return new Permit(group, epoch, boot, Duration.ZERO, false); }

    /** The same, and no longer than up to a time. */
    Permit upTo(Duration end) {
        return new Permit(group, epoch, boot, end, over);
    }

    /** For as long as it likes: whatever its group was told before concerns it no more. */
    public Permit released() {
        return new Permit("-", epoch, boot, ALWAYS, over);
    }

    public Permit ended() { return new Permit(group, epoch, boot, Duration.ZERO, true); }

    /** One line. */
    public String text() {
        return group + " " + epoch + " " + boot + " " + until.toMillis() + (over ? " over\n" : " runs\n");
    }

    /** Empty for what is not a whole line of that kind. */
    public static Optional<Permit> read(String text) {
        var found = TEXT.matcher(text);
        return found.matches()
                ? Optional.of(new Permit(found.group(1), Long.parseLong(found.group(2)), found.group(3),
                        Duration.ofMillis(Long.parseLong(found.group(4))), found.group(5).equals("over")))
                : Optional.empty();
    }
}
