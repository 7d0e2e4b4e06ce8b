package io.quorate.observe;

import io.fabric8.kubernetes.api.model.Node;
import io.quorate.api.v1alpha1.OwnersSpec;
import io.quorate.core.owners.FailureBackoff;
import io.quorate.core.owners.OwnerCandidates;
import io.quorate.core.owners.OwnerSelection;
import io.quorate.core.owners.Situation;
import io.quorate.core.owners.Vacancy;
import io.quorate.core.state.Agents;
import io.quorate.core.state.GroupState;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.state.PoolNodes.PoolNode;
import io.quorate.core.state.Preference;
import io.quorate.observe.heartbeat.Heartbeats;
import io.quorate.observe.node.Nodes;
import io.quorate.observe.policy.LabelSelectors;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the pool of a group that selects its owners by label. The node cache is searched only while the group needs a new owner. */
final class PoolReading {
    private static final String ZONE = "topology.kubernetes.io/zone";

    private final OwnersSpec spec;
    private final Agents agents;
    private final Heartbeats heartbeats;

    /**
     * @param shortlist the nodes that are worth reading in full, the best first
     * @param matching how many nodes match the selector
     */
    record Search(List<String> shortlist, int matching) {}

    /** How many candidates are read in search of free capacity while a group has no node to start on. */
    private static final int MAX_READS = 50;

    /** @param turn how many better candidates of the same kind have the same value of {@code spreadBy} */
    private record Entry(String name, int flaws, String domain, Preference preference, long tieBreaker, int turn) {}

    PoolReading(OwnersSpec spec, Agents agents, Heartbeats heartbeats) {
        this.spec = spec;
        this.agents = agents;
        this.heartbeats = heartbeats;
    }

    Map<String, PoolNode> describe(Map<String, Node> nodes) {
        return nodes.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey,
                e -> new PoolNode(matches(e.getValue()), domain(e.getValue()), Nodes.isLeaving(e.getValue()),
                        agents.presence(e.getKey()))));
    }

    /** Returns the most promising candidates, taking the domains in turn. The planner makes the choice among them. */
    Search search(Stream<Node> all, Situation situation, OwnerSelection.Need need, NodeJudge judge) {
        var state = situation.state();
        var stranded = situation.successor().isEmpty() && state.pods().stream().noneMatch(ObservedPod::ready);
        var matching = all.filter(this::matches).toList();
        var turns = new HashMap<List<Object>, Integer>();
        var shortlist = matching.stream()
                .filter(node -> !state.nodes().containsKey(name(node)) && isUp(node, state.downAfter()))
                .filter(meets(situation, need, judge))
                .map(node -> new Entry(name(node), flaws(node, situation, judge), domain(node),
                        judge.preferences().of(node),
                        OwnerCandidates.tieBreaker(state.declared().uid(), name(node)), 0))
                .sorted(Comparator.comparing(Entry::preference).thenComparingLong(Entry::tieBreaker))
                .map(e -> new Entry(e.name(), e.flaws(), e.domain(), e.preference(), e.tieBreaker(),
                        turns.merge(List.of(e.flaws(), e.domain()), 1, Integer::sum)))
                .sorted(Comparator.comparingInt(Entry::flaws).thenComparingInt(Entry::turn))
                .limit(stranded ? MAX_READS : wanted(state)).map(Entry::name).toList();
        return new Search(shortlist, matching.size());
    }

    private static Predicate<Node> meets(Situation situation, OwnerSelection.Need need, NodeJudge judge) {
        return switch (need) {
            case ANY -> _ -> true;
            case SUITABLE -> judge::suits;
            case PREFERRED -> {
                var worst = situation.list().stream().filter(owner -> !situation.record().uses(owner))
                        .map(owner -> Vacancy.relevant(situation, situation.state().node(owner).room().preference()))
                        .max(Comparator.naturalOrder()).orElse(Preference.MET);
                yield node -> Vacancy.relevant(situation, judge.preferences().of(node)).isBetterThan(worst)
                        && !judge.problems().hasChanged(node, situation.state().now()) && judge.suits(node);
            }
            case NONE -> _ -> false;
        };
    }

    /** Returns how many candidates with free capacity are enough to choose from. */
    static int wanted(GroupState state) {
        return 2 * state.declared().pool().orElseThrow().count();
    }

    private boolean isUp(Node node, Duration downAfter) {
        return Nodes.ready(node) && !Nodes.isDraining(node) && heartbeats.of(name(node)).isAlive(downAfter);
    }

    private int flaws(Node node, Situation situation, NodeJudge judge) {
        return (agents.presence(name(node)) == Agents.Presence.CONNECTED ? 0 : 4) + (judge.suits(node) ? 0 : 2)
                + (FailureBackoff.of(situation.state(), situation.record(), name(node), "").isPresent() ? 1 : 0);
    }

    private boolean matches(Node node) {
        return LabelSelectors.matches(spec.selector(), node.getMetadata().getLabels());
    }

    private String domain(Node node) {
        return Optional.ofNullable(node.getMetadata().getLabels())
                .map(labels -> labels.get(Objects.requireNonNullElse(spec.spreadBy(), ZONE))).orElse("");
    }

    private static String name(Node node) { return node.getMetadata().getName(); }
}
