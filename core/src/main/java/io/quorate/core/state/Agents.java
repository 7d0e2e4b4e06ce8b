package io.quorate.core.state;

import io.quorate.core.record.GroupRecord;
import io.quorate.core.voting.VotingConfig;

/** What groups have to do with the agents of their nodes. */
public interface Agents {

    /** There are none. */
    Agents NONE = new Agents() {
        @Override
        public AgentObservations observations(String groupUid, GroupRecord record) { return AgentObservations.NONE; }

        @Override
        public void seal(String groupUid, VotingConfig licence) {}
    };

    /** What those of a group say now. */
    AgentObservations observations(String groupUid, GroupRecord record);

    /** They are to promise that nobody runs the group by this licence any more. */
    void seal(String groupUid, VotingConfig licence);
}
