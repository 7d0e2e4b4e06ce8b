package io.quorate.agents;

import io.quorate.core.agents.AgentReport;
import io.quorate.core.agents.GroupReports;
import io.quorate.core.spec.Declaration;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import io.quorate.wire.Assignment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Publishes each group's assignments to the long polls of that group's nodes. {@link AgentRegistry} serializes all changes. */
final class AssignmentDelivery {

    /** @param config the latest voting config that the group had */
    private record Published(Optional<VotingConfig> config, Set<String> nodes) {}

    private final String instanceId = UUID.randomUUID().toString();
    private final Map<String, LongPollSlot> slots = new ConcurrentHashMap<>();
    private final Map<String, Published> published = new HashMap<>();
    private final UnaryOperator<String> keys;
    private final Optional<LeaseTiming> timing;

    AssignmentDelivery(UnaryOperator<String> keys, Optional<LeaseTiming> timing) {
        this.keys = keys;
        this.timing = timing;
    }

    /** Returns whether two reports of a node agree in everything that assignments depend on. */
    static boolean yieldSameAssignments(AgentReport one, AgentReport other) {
        return one.member().equals(other.member()) && one.address().equals(other.address())
                && configs(one).equals(configs(other)) && one.withoutPairKeys().equals(other.withoutPairKeys());
    }

    private static Set<VotingConfig> configs(AgentReport report) {
        return report.groups().values().stream().flatMap(group -> group.config().stream()).collect(Collectors.toSet());
    }

    /** A config that the active node reports is adopted, because an earlier leader may have issued it. */
    void publish(Declaration declared, GroupReports group, Optional<VotingConfig> configToSeal) {
        var uid = group.uid();
        var agents = group.latest().byNode();
        var before = published.getOrDefault(uid, new Published(Optional.empty(), Set.of()));
        var config = group.record().currentConfig().or(group::reportedConfig).or(before::config);
        var assignments = AssignmentPlanner.of(declared, group.record(), keys.apply(uid), agents, config,
                timing.map(t -> group.timing(t, config)),
                configToSeal.map(VotingConfig::epoch).orElse(0L));
        before.nodes().stream().filter(node -> !assignments.containsKey(node)).forEach(node -> slot(node).remove(uid));
        // A peer that does not know the group yet gets the pair keys with its first assignment.
        assignments.forEach((node, assignment) -> slot(node).put(new PairKeys(keys).addTo(
                withStoppedPods(assignment, group),
                agents.get(node).member(),
                peer -> agents.get(peer.node()).withoutPairKeys().filter(uids -> !uids.contains(uid)).isPresent())));
        var assigned = assignments.values().stream().flatMap(assignment -> assignment.config().stream()).findFirst();
        published.put(uid, new Published(assigned.or(() -> config), Set.copyOf(assignments.keySet())));
    }

    private static Assignment withStoppedPods(Assignment assignment, GroupReports group) {
        return assignment.config().filter(VotingConfig::hasWatchdog).isPresent()
                ? assignment.withStoppedPods(Set.copyOf(group.watch().stoppedPods()))
                : assignment;
    }

    void remove(String uid) {
        Optional.ofNullable(published.remove(uid)).ifPresent(last -> last.nodes().forEach(n -> slot(n).remove(uid)));
    }

    void wake(List<Member> agents) { agents.forEach(agent -> slot(agent.node()).wake()); }

    void wakeAll() { slots.values().forEach(LongPollSlot::wake); }

    LongPollSlot slot(String node) { return slots.computeIfAbsent(node, _ -> new LongPollSlot(instanceId)); }
}
