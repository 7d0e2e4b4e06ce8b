package io.quorate.core.state;

import io.quorate.core.record.Lists;
import io.quorate.core.record.Machine;
import io.quorate.core.record.NodeRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What is known of a node, now.
 *
 * @param exists whether there is a Node object of that name; without one the other facts are empty
 * @param ready whether the node's own condition says Ready
 * @param notReadyFor how long the operator has seen it not Ready; zero while Ready
 * @param cordoned votes, but is not eligible
 * @param remediation somebody else's object by which it is to be rebooted or switched off: it votes, is not eligible, and
 *            is left while it still answers
 * @param room what is free for this group there; what is not named is not short
 * @param fences fences of the node, of any boot
 * @param fencer what could switch it off
 * @param record its record, absent until a group first listed the node
 */
public record ObservedNode(String name, boolean exists, Machine machine, Heartbeat heartbeat, boolean ready,
        Duration notReadyFor, boolean cordoned, Optional<String> remediation, OutOfService outOfService, Room room,
        List<ObservedFence> fences, Fencer fencer, Optional<NodeRecord> record) {

    /** The best that could switch a node off, from nothing to what needs nobody. */
    public enum Fencer {
        NOTHING,
        /** There is a method, and it is known that it could not be used. */
        BROKEN,
        /** Somebody is asked, and waited for. */
        PERSON, METHOD
    }

    /**
     * What a node offers the group's pods.
     *
     * @param free unused by anybody else, in thousandths of each resource's unit
     * @param load how much of the node is requested by others: 0 nothing, 1000 all
     * @param barriers the lasting ones first
     * @param softTaints the {@code PreferNoSchedule} taints that the pods do not tolerate
     * @param listedBy the keys of those groups on the active node that list this node too; known only if {@code free} names anything
     */
    public record Room(Map<String, Long> free, int load, List<Barrier> barriers, List<String> softTaints,
            Preference preference, Optional<NodeProblem> problem, Set<String> listedBy) {

        public static final Room AMPLE = new Room(Map.of(), 0, List.of(), List.of());

        public Room {
            free = Map.copyOf(free);
            barriers = List.copyOf(barriers);
            softTaints = List.copyOf(softTaints);
            listedBy = Set.copyOf(listedBy);
        }

        /** Describes a node that no other group of the active node lists. */
        public Room(Map<String, Long> free, int load, List<Barrier> barriers, List<String> softTaints) {
            this(free, load, barriers, softTaints, Preference.MET, Optional.empty(), Set.of());
        }

        public Room withFree(Map<String, Long> next) {
            return new Room(next, load, barriers, softTaints, preference, problem, listedBy);
        }

        public Room withPreference(Preference next) {
            return new Room(free, load, barriers, softTaints, next, problem, listedBy);
        }

        public Room withProblem(Optional<NodeProblem> next) {
            return new Room(free, load, barriers, softTaints, preference, next, listedBy);
        }

        public Room withListedBy(Set<String> groups) {
            return new Room(free, load, barriers, softTaints, preference, problem, groups);
        }

        /** Returns whether the pods cannot run on the node until somebody changes something. */
        public boolean hasLastingBarrier() {
            return Lists.any(barriers, Barrier::lasting);
        }
    }

    public ObservedNode {
        fences = List.copyOf(fences);
    }

    /** What this node is to a group that waits {@code grace} before it believes in a loss. */
    public NodeHealth standing(Duration grace) {
        if (!exists) {
            return NodeHealth.NO_NODE;
        }
        if (silent(grace)) {
            return NodeHealth.SILENT;
        }
        if (heartbeat.kind() == Heartbeat.Kind.UNPROVEN || heartbeat.kind() == Heartbeat.Kind.UNCERTAIN_INTERVAL) {
            return NodeHealth.UNPROVEN;
        }
        if (heartbeat.kind() == Heartbeat.Kind.MASS_SILENCE) {
            return NodeHealth.MASS_SILENCE;
        }
        if (ready) {
            return NodeHealth.ONLINE;
        }
        return notReadyFor.compareTo(grace) >= 0 ? NodeHealth.NOT_READY : NodeHealth.SUSPECT;
    }

    /** As it would be had it fallen silent that long ago. */
    public ObservedNode silentFor(Duration time) {
        return new ObservedNode(name, exists, machine, Heartbeat.heard(time), false, time, cordoned, remediation,
                outOfService, room, fences, fencer, record);
    }

    public ObservedNode asCordoned() {
        return new ObservedNode(name, exists, machine, heartbeat, ready, notReadyFor, true, remediation, outOfService,
                room, fences, fencer, record);
    }

    public ObservedNode with(Room nextRoom, Optional<NodeRecord> nextRecord) {
        return new ObservedNode(name, exists, machine, heartbeat, ready, notReadyFor, cordoned, remediation,
                outOfService, nextRoom, fences, fencer, nextRecord);
    }

    /** Whether asking for a fence may lead to one; of a node with neither object nor record nobody knows what to fence. */
    public boolean fenceable() {
        return fencer.compareTo(Fencer.BROKEN) > 0 && (exists || record.isPresent());
    }

    /** Whether nothing has been heard of the kubelet for {@code grace} or longer. */
    public boolean silent(Duration grace) {
        return heartbeat.isSilent(grace);
    }

    /** A fence, be it of an earlier boot, that may yet switch it off. */
    public Optional<ObservedFence> struck() {
        return Lists.find(fences, f -> f.state() == ObservedFence.State.RUNNING);
    }

    /** Whether its present boot was said to have ended, and is heard of: that boot may go on for ever. */
    public boolean outlivedFence() {
        return exists && fences.stream().anyMatch(f -> f.state() == ObservedFence.State.CONTRADICTED
                && f.machine().bootId().equals(machine.bootId()));
    }

    /** Whether it stays out of service until a person takes Quorate's taint off: its next boot may never show. */
    public boolean leftOut() {
        return outOfService == OutOfService.OWN && outlivedFence();
    }

    /** The fence that stands in the way of a new start: of the present boot, not refuted. */
    public Optional<ObservedFence> fencedNow() {
        return Lists.find(fences, f -> exists && f.machine().bootId().equals(machine.bootId())
                && (f.state() == ObservedFence.State.RUNNING || f.state() == ObservedFence.State.SUCCEEDED));
    }
}
