package io.quorate.core.voting;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * The voters and the timing of a group's quorum lease for one epoch.
 *
 * <p>Among configs with the same voters, at most one has a valid lease at any time, whichever operator issued them.
 * Majorities of different voter sets need not overlap. Before the voters change, the previous config must therefore be
 * sealed, or withdrawn from the node that holds its lease.
 *
 * @param voters the only members whose votes count
 */
public record VotingConfig(long epoch, List<Member> voters, LeaseTiming timing) {

    /** With two voters, neither could keep a majority when the other is lost. */
    public static final int MIN_VOTERS = 3;
    private static final Comparator<Member> ORDER = Comparator.comparing(Member::node)
            .thenComparingLong(Member::number);

    public VotingConfig {
        // Sorting makes configs with the same voters equal.
        voters = voters.stream().sorted(ORDER).toList();
        if (voters.stream().distinct().count() < Math.max(MIN_VOTERS, voters.size())) {
            throw new IllegalArgumentException("The voting config is rejected because it needs at least " + MIN_VOTERS
                    + " voters without duplicates, but has " + voters);
        }
    }

    /** Returns whether the members include a majority of the voters, which is enough to run the group. */
    public boolean isMajority(Collection<Member> votes) {
        return count(votes) >= majority();
    }

    /**
     * Returns whether the members share a voter with every possible majority. Once all of them have sealed the epoch,
     * no node can get the lease for it again.
     */
    public boolean isSealQuorum(Collection<Member> votes) {
        return count(votes) > voters.size() - majority();
    }

    public boolean hasWatchdog() { return timing.watchdog().isPresent(); }

    int majority() { return voters.size() / 2 + 1; }

    private long count(Collection<Member> votes) {
        return voters.stream().filter(votes::contains).count();
    }
}
