package io.quorate.core.state;

import io.quorate.core.record.GroupRecord;
import io.quorate.core.voting.VotingConfig;

/** The reconciler's interface to the agents on a group's nodes. */
public interface Agents {

    /** The implementation for an installation without agents. */
    Agents NONE = new Agents() {
        @Override
        public AgentObservations observations(String groupUid, GroupRecord record) { return AgentObservations.NONE; }

        @Override
        public void seal(String groupUid, VotingConfig config) {}
    };

    /** Returns the current summary of the reports of the group's agents. */
    AgentObservations observations(String groupUid, GroupRecord record);

    /** Asks the voters to seal the config's epoch. The result appears in later observations. */
    void seal(String groupUid, VotingConfig config);
}
