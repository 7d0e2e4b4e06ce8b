package io.quorate.core.spec;

import io.quorate.core.reason.Reason;
import java.util.List;

/**
 * What the group needs of its owners to be allowed to run.
 *
 * @param minimumOnline owners needed under {@link Rule#MINIMUM_ONLINE}, else 0
 * @param witness whether the control plane adds a vote to an even number of owners: whoever decides has reached it
 * @param voters the owners that count toward quorum but never run the group
 */
public record QuorumPolicy(Rule rule, int minimumOnline, boolean witness, OnLoss onLoss, List<String> voters) {

    public QuorumPolicy {
        voters = List.copyOf(voters);
    }

    /** The rules. */
    public enum Rule {
        /** More than half of the votes. */
        MAJORITY(Reason.Majority),
        /** One owner is enough. */
        AT_LEAST_ONE(Reason.AtLeastOne),
        /** As many as the group says. */
        MINIMUM_ONLINE(Reason.MinimumOnline),
        /** An expression over the online owners says whether they suffice. */
        SUFFICIENT_RESOURCES(Reason.SufficientResources);

        private final Reason reason;

        Rule(Reason reason) {
            this.reason = reason;
        }

        /** The reason of {@code Quorate=True}, which is also the rule's name in the API. */
        public Reason reason() {
            return reason;
        }
    }

    /** What happens to a running group when its quorum is lost. */
    public enum OnLoss {
        /** Stop it. */
        SUSPEND,
        /** Leave what runs; start and move nothing. */
        FREEZE
    }

    public static final QuorumPolicy MAJORITY = new QuorumPolicy(Rule.MAJORITY, 0, false, OnLoss.SUSPEND, List.of());
}
