package io.quorate.simulation;

import io.quorate.core.voting.Member;
import io.quorate.core.voting.VoterState;
import io.quorate.wire.Assignment;
import java.util.Map;
import java.util.TreeMap;

/** What a node's agent finds again after a boot. */
final class Disk {

    final Member self;
    /** By group. */
    final Map<String, VoterState> promises = new TreeMap<>();
    /** What an operator has told last, by group. */
    final Map<String, Assignment> duties = new TreeMap<>();

    Disk(Member self) {
        this.self = self;
    }

    VoterState of(String group) {
        return promises.getOrDefault(group, VoterState.NONE);
    }
}
