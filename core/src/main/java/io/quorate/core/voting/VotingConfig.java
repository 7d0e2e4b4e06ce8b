package io.quorate.core.voting;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * By whose votes a group runs under an epoch. Of two licences with the same voters at most one is held, whoever hands them out.
 * Before others get a vote, the licence before has to be sealed, or taken off the node that lives by it.
 *
 * @param voters nobody else's vote counts
 */
public record VotingConfig(long epoch, List<Member> voters, LeaseTiming timing) {

    /** Two voters can't tell which of them is cut off. */
    public static final int MIN_VOTERS = 3;
    private static final Comparator<Member> ORDER = Comparator.comparing(Member::node)
            .thenComparingLong(Member::number);

    public VotingConfig {
        // In whatever order they are told, it is the same licence.
        voters = voters.stream().sorted(ORDER).toList();
        if (voters.stream().distinct().count() < Math.max(MIN_VOTERS, voters.size())) {
            throw new IllegalArgumentException("needs " + MIN_VOTERS + " voters, each once, has " + voters);
        }
    }

    /** As many may run the group: a majority. */
    public boolean isMajority(Collection<Member> votes) {
        return count(votes) >= majority();
    }

    /** As many make sure that nobody runs it under this epoch, or ever will: they share a voter with each majority. */
    public boolean isSealQuorum(Collection<Member> votes) {
        return count(votes) > voters.size() - majority();
    }

    int majority() { return voters.size() / 2 + 1; }

    private long count(Collection<Member> votes) {
        return voters.stream().filter(votes::contains).count();
    }
}
