package io.quorate.core.state;

import io.quorate.core.record.GroupRecord;
import io.quorate.core.spec.Declaration;
import io.quorate.core.voting.VotingConfig;
import java.time.Duration;
import java.util.OptionalLong;

/** The reconciler's interface to the agents on a group's nodes. */
public interface Agents {

    /** The implementation for an installation without agents. */
    Agents NONE = new Agents() {
        @Override
        public AgentObservations observations(Declaration declared, GroupRecord record) {
            return AgentObservations.NONE;
        }

        @Override
        public void seal(String groupUid, VotingConfig config) {}

        @Override
        public Presence presence(String node) { return Presence.UNKNOWN; }

        @Override
        public OptionalLong latestEpoch(String groupUid) { return OptionalLong.of(0); }
    };

    /** Whether a node has an agent that can serve groups. */
    enum Presence {
        CONNECTED,
        /** The agent may still be looking for a new leader, or the installation has no agents. */
        UNKNOWN, MISSING
    }

    /** Returns the time on the monotonic clock by which reports are dated. */
    default Duration now() {
        return Duration.ZERO;
    }

    /** Returns whether groups with shared volumes get a watchdog, so that their volumes matter before they have votes. */
    default boolean offersWatchdog() {
        return false;
    }

    Presence presence(String node);

    /** Returns the highest epoch of the group that any agent reports, or empty until all agents have had time to connect. */
    OptionalLong latestEpoch(String groupUid);

    /** Returns the current summary of the reports of the group's agents. */
    AgentObservations observations(Declaration declared, GroupRecord record);

    /** Asks the voters to seal the config's epoch. The result appears in later observations. */
    void seal(String groupUid, VotingConfig config);
}
