package io.quorate.core.state;

import io.quorate.core.spec.Constraint;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a group depends on beyond its own nodes and pods; evaluated outside, handed in as values.
 *
 * @param objects by resource name: readiness of objects without pods
 * @param sufficient the rule {@code SufficientResources} for the sets of online owners that matter now
 * @param window the failback window
 * @param others by key: groups that constraints or allocations on shared nodes name
 * @param rivals groups of a higher priority that look for a place, too
 * @param relocations moves asked for by hand, oldest first
 * @param testimony what the agents of its nodes say
 * @param monotonicNow the time at which {@code testimony} was read, from {@link Agents#now}
 * @param podsWithAgentVolume the UIDs of the group's pods that mount the agent's CSI volume
 * @param wrong an expression that cannot be evaluated: its field, why, and the remedy
 * @param refusing what takes no new pod at the moment, whoever makes it, in its own words
 * @param vitalToControlPlane the nodes whose loss would take the API server down
 */
public record Surroundings(Map<String, Readiness> objects, Map<Set<String>, Readiness> sufficient,
        Optional<CalendarWindow> window, Map<String, Other> others, List<Rival> rivals, List<Relocation> relocations,
        AgentObservations testimony, Duration monotonicNow, Set<String> podsWithAgentVolume, FreezeLimits freezeLimits,
        Optional<String> wrong, Optional<String> refusing,
        Set<String> vitalToControlPlane, NextPods nextPods, PoolNodes pool) {

    public static final Surroundings NONE = new Surroundings(Map.of(), Map.of(), Optional.empty(), Map.of(), List.of(),
            List.of(), AgentObservations.NONE, Duration.ZERO, Set.of(), FreezeLimits.NONE, Optional.empty(),
            Optional.empty(),
            Set.of(), NextPods.UNKNOWN, PoolNodes.NONE);

    /**
     * A verdict of somebody else, with its reason.
     *
     * @param finished the Job that it is about, if that is to count as ready once it is gone
     */
    public record Readiness(boolean yes, String reason, Optional<String> finished) {

        public Readiness(boolean yes, String reason) {
            this(yes, reason, Optional.empty());
        }
    }

    /**
     * @param changesAt when {@code open} is next another; absent: never
     * @param problem why it cannot be told, with the remedy; it is not open then
     */
    public record CalendarWindow(boolean open, Optional<Instant> changesAt, Optional<String> problem) {

        public static CalendarWindow of(boolean open, Optional<Instant> changesAt) {
            return new CalendarWindow(open, changesAt, Optional.empty());
        }

        public static CalendarWindow wrong(String problem) {
            return new CalendarWindow(false, Optional.empty(), Optional.of(problem));
        }
    }

    /**
     * Another group.
     *
     * @param exists whether there is such a group
     * @param node node of its held claim
     * @param ready whether it is ready there
     * @param nodes its owners
     * @param constraints what it asks of others in turn
     * @param readyToFailOver whether it would survive the loss of any one of its owners
     */
    public record Other(boolean exists, Optional<String> node, boolean ready, int priority, List<String> nodes,
            List<Constraint> constraints, boolean readyToFailOver) {

        /** A group that is not there. */
        public static final Other NONE = new Other(false, Optional.empty(), false, 0, List.of(), List.of(), false);

        public Other {
            nodes = List.copyOf(nodes);
            constraints = List.copyOf(constraints);
        }

        public Other on(Optional<String> nextNode, boolean nextReady) {
            return new Other(exists, nextNode, nextReady, priority, nodes, constraints, readyToFailOver);
        }
    }

    /** A group that goes before this one where room is short; {@code node} is where it would go. */
    public record Rival(String group, String node, Map<String, Long> requests) {}

    /**
     * A move asked for by hand: to a node, or away from one; exactly one of them.
     *
     * @param since when it was asked for
     * @param until the end of the stay, or of the attempt
     * @param moved whether the group has been where it asks
     */
    public record Relocation(String name, Optional<String> to, Optional<String> awayFrom, Instant since,
            Instant until, boolean moved) {}

    public Surroundings {
        objects = Map.copyOf(objects);
        sufficient = Map.copyOf(sufficient);
        // There may be hundreds, and each plan walks over them: a Map.copyOf would make an entry for each every time.
        others = Collections.unmodifiableMap(new HashMap<>(others));
        rivals = List.copyOf(rivals);
        relocations = List.copyOf(relocations);
        vitalToControlPlane = Set.copyOf(vitalToControlPlane);
    }

    public boolean podHasAgentVolume() { return !podsWithAgentVolume.isEmpty(); }

    public Duration votesFreeFor() { return testimony.lease().unrenewedFor(monotonicNow); }

    public Other other(String group) { return others.getOrDefault(group, Other.NONE); }

    /** With the answers to what the quorum by expression asks; a question that could not be answered is left out of the table. */
    public Surroundings answering(Map<Set<String>, Readiness> verdicts, Optional<String> problem) {
        return new Surroundings(objects, verdicts, window, others, rivals, relocations, testimony, monotonicNow,
                podsWithAgentVolume, freezeLimits, problem.or(() -> wrong), refusing, vitalToControlPlane, nextPods,
                pool);
    }

    public Surroundings withPool(PoolNodes next) {
        return new Surroundings(objects, sufficient, window, others, rivals, relocations, testimony, monotonicNow,
                podsWithAgentVolume, freezeLimits, wrong, refusing, vitalToControlPlane, nextPods, next);
    }

    public Surroundings withNextPods(NextPods next) {
        return new Surroundings(objects, sufficient, window, others, rivals, relocations, testimony, monotonicNow,
                podsWithAgentVolume, freezeLimits, wrong, refusing, vitalToControlPlane, next, pool);
    }

    public Surroundings withOthers(Map<String, Other> next) {
        return new Surroundings(objects, sufficient, window, next, rivals, relocations, testimony, monotonicNow,
                podsWithAgentVolume, freezeLimits, wrong, refusing, vitalToControlPlane, nextPods, pool);
    }

    public Surroundings withTestimony(AgentObservations next) {
        return new Surroundings(objects, sufficient, window, others, rivals, relocations, next, monotonicNow,
                podsWithAgentVolume, freezeLimits, wrong, refusing, vitalToControlPlane, nextPods, pool);
    }
}
