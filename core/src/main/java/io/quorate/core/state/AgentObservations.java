package io.quorate.core.state;

import io.quorate.core.record.VotingRecord;
import io.quorate.core.voting.VotingConfig;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the agents of a group's nodes say of its votes, as they were heard last.
 *
 * @param epoch the last one that any of them knows of, if that is later than the record's; else 0
 * @param guards by which licence the active node runs the group, and what it halts once the votes for that are gone
 * @param loose uids of pods that it does not halt any more
 * @param withdrawal why the group is to do without votes, if it is
 * @param outdated whether other votes would count under a new epoch: the owners have changed, or one has lost its disk
 * @param apart nodes that ran the group, have lost their votes, and were not heard to say so: they are cut off, or dead
 * @param absent owners whose agents take no orders, and why; "" if nothing is heard of one
 * @param there whether there is an agent on each of its nodes, and they are to stay
 * @param awaited whether a pod of the group waits for its node's agent; one that was made before does not
 * @param free of which licence enough nodes say that nobody has their votes now, so that it can be sealed
 * @param voteless for how long nobody has had these votes; zero if that is not known
 * @param asked whether they are asked to
 * @param sealed of which licence enough nodes have sealed the epoch: nobody will ever run by it again
 */
public record AgentObservations(long epoch, Optional<VotingRecord> guards, Set<String> loose,
        Optional<Withdrawal> withdrawal,
        boolean outdated, Set<String> apart, Map<String, String> absent, boolean there, boolean awaited,
        Optional<VotingConfig> free,
        Duration voteless, boolean asked, Optional<VotingConfig> sealed) {

    /** Why votes do not count. */
    public enum Withdrawal {
        /** Agents are to be taken away. */
        LEAVING,
        /** The nodes reach the operator, and do not get each other's votes. */
        UNREACHED
    }

    /** There are no agents, or none was heard of yet. */
    public static final AgentObservations NONE = new AgentObservations(0, Optional.empty(), Set.of(), Optional.empty(),
            false, Set.of(),
            Map.of(), false, false, Optional.empty(), Duration.ZERO, false, Optional.empty());

    /** @param waits whether a pod of the group waits for its node's agent */
    public AgentObservations with(boolean waits) {
        return new AgentObservations(epoch, guards, loose, withdrawal, outdated, apart, absent, there, waits, free,
                voteless,
                asked, sealed);
    }

    /** What a group is looked at for. Once it runs, it waits for no agent; one that can't serve it is told of. */
    public AgentObservations news(boolean runs) {
        var told = absent.entrySet().stream().filter(a -> !runs || !a.getValue().isEmpty())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        return new AgentObservations(epoch, guards, loose, withdrawal, outdated, apart, told,
                !runs && there, awaited,
                free, Duration.ZERO, asked, sealed);
    }

    public AgentObservations {
        loose = Set.copyOf(loose);
        apart = Set.copyOf(apart);
        absent = Map.copyOf(absent);
    }
}
