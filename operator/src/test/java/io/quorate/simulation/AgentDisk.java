package io.quorate.simulation;

import io.quorate.core.voting.Member;
import io.quorate.core.voting.VoterState;
import io.quorate.wire.Assignment;
import java.util.Map;
import java.util.TreeMap;

/** The files of an agent that survive a reboot of its node. */
final class AgentDisk {

    final Member member;
    /** By group UID. */
    final Map<String, VoterState> voterStates = new TreeMap<>();
    /** The last assignments received from the operator, by group UID. */
    final Map<String, Assignment> assignments = new TreeMap<>();

    AgentDisk(Member member) {
        this.member = member;
    }

    VoterState voterState(String group) {
        return voterStates.getOrDefault(group, VoterState.NONE);
    }
}
