package io.quorate.observe;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Node;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.OwnerStatus;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.api.v1alpha1.ResourceGroupStatus;
import io.quorate.core.Planner;
import io.quorate.core.forecast.Baseline;
import io.quorate.core.forecast.Forecast;
import io.quorate.core.reason.Reason;
import io.quorate.core.report.ConditionType;
import io.quorate.core.report.Report;
import io.quorate.core.state.Agents;
import io.quorate.core.state.GroupState;
import io.quorate.core.state.Heartbeat;
import io.quorate.core.state.NextPods;
import io.quorate.core.state.ObservedNode;
import io.quorate.observe.capacity.ClaimUser;
import io.quorate.observe.heartbeat.Heartbeats;
import io.quorate.observe.node.ControlPlaneNodes;
import io.quorate.observe.node.Nodes;
import io.quorate.observe.policy.Declarations;
import io.quorate.observe.policy.QuorumTable;
import io.quorate.observe.preflight.Preflight;
import io.quorate.observe.workload.SharedVolumes;
import io.quorate.port.cache.ReconcileCache;
import io.quorate.port.cache.SharedReads;
import io.quorate.port.snapshot.ClusterSnapshot;
import io.quorate.port.snapshot.ObjectSource;
import io.quorate.record.GroupRecords;
import io.quorate.record.NodeRecords;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads all groups for a {@link Forecast}, with the operator's own {@link Observer}. Heartbeats, the agents' reports and the results of
 * dry runs exist only in the operator, so they are taken from each group's status. If the state that results does not lead to that
 * status, nothing is predicted for the group.
 */
public final class ForecastReading {

    /** The operator's own setting does not matter, because a node is either online or has been lost for good. */
    private static final Duration DOWN_AFTER = Duration.ofSeconds(12);
    /** The reasons of {@code ReadyToFailOver} that rest on what only the operator knows. */
    private static final Set<Reason> OPERATOR_FINDINGS = Set.of(Reason.PodRefused, Reason.ReconcileFailed,
            Reason.Starting);

    private final ClusterSnapshot cluster;
    private final Observer observer;
    private final SharedReads reads;
    private final QuorumTable quorums = new QuorumTable();
    private final Map<String, Node> nodes;
    /** By node, whether its agent's pod is ready. An owner's status shows only one reason, which may hide that it is not. */
    private final Map<String, Boolean> agents;

    public ForecastReading(ObjectSource source, String operatorNamespace, SharedVolumes volumes, Clock clock) {
        cluster = new ClusterSnapshot(source, operatorNamespace);
        nodes = cluster.allNodes().collect(Collectors.toMap(node -> node.getMetadata().getName(), node -> node));
        agents = cluster
                .podsWithLabels(operatorNamespace,
                        Map.of("app.kubernetes.io/name", "quorate", "app.kubernetes.io/component", "agent"))
                .stream()
                .filter(pod -> pod.getSpec().getNodeName() != null)
                .collect(Collectors.toMap(pod -> pod.getSpec().getNodeName(),
                        pod -> pod.getStatus().getConditions().stream()
                                .anyMatch(c -> c.getType().equals("Ready") && c.getStatus().equals("True")),
                        Boolean::logicalOr));
        reads = new SharedReads(cluster, () -> cluster, () -> 0);
        observer = new Observer(cluster, clock, new Heartbeats(() -> 0, DOWN_AFTER, Duration.ZERO),
                new GroupRecords(cluster, clock),
                new NodeRecords(cluster, operatorNamespace), Set.of("kubelet"), DOWN_AFTER, _ -> true,
                _ -> Optional.empty(), Agents.NONE, volumes);
    }

    public Collection<Node> nodes() { return nodes.values(); }

    public List<ResourceGroup> groups() { return cluster.all(ResourceGroup.class); }

    /**
     * @param doubt why no status can be relied on, for example because the operator is not running
     * @param progress gets the number of groups that have been read
     */
    public Forecast read(Optional<String> doubt, IntConsumer progress) {
        var baselines = new ArrayList<Baseline>();
        for (var group : groups()) {
            var optional = new OptionalReads(true);
            observer.observe(reads.api(new ReconcileCache(() -> 0)), group.getMetadata().getNamespace(),
                    group.getMetadata().getName(), optional)
                    .ifPresent(seen -> baselines.add(baseline(group, withPreflight(group, seen.state(), optional),
                            doubt.or(() -> optional.error()
                                    .map(e -> "An object that it refers to cannot be read: " + e.getMessage())))));
            progress.accept(baselines.size());
        }
        var controlPlane = nodes().stream().filter(ControlPlaneNodes::isMember).toList();
        var down = controlPlane.stream().filter(node -> !Nodes.ready(node)).map(node -> node.getMetadata().getName())
                .toList();
        return new Forecast(baselines,
                lost -> controlPlane.stream().noneMatch(node -> lost.contains(node.getMetadata().getName()))
                        || ControlPlaneNodes.survives(controlPlane,
                                Stream.concat(lost.stream(), down.stream()).collect(Collectors.toSet())));
    }

    private Baseline baseline(ResourceGroup group, GroupState observed, Optional<String> doubt) {
        var status = Objects.requireNonNullElse(group.getStatus(), ResourceGroupStatus.EMPTY);
        var owners = group.owners();
        var seen = new HashMap<>(observed.nodes());
        owners.forEach(
                owner -> seen.computeIfPresent(owner.node(), (_, node) -> asReported(node, owner, observed.grace())));
        var agentless = owners.stream().filter(
                owner -> Reason.NoAgent.matches(owner.reason()) || !agents.getOrDefault(owner.node(), agents.isEmpty()))
                .collect(Collectors.toMap(OwnerStatus::node, _ -> ""));
        var around = observed.surroundings();
        UnaryOperator<GroupState> answer = state -> quorums.answered(state, group, nodes);
        var state = answer.apply(observed.withNodes(seen)
                .with(around.withTestimony(around.testimony().withUnavailableAgents(agentless))));
        return new Baseline(state, Declarations.blocksDrain(group) && group.holds(Names.DRAIN_PROTECTED),
                doubt.or(() -> unsettled(group, status)).or(() -> mismatch(state, group, status)),
                new OutageRisks(cluster, group, state)::of, answer);
    }

    /** Of the objects that a pod refers to, the snapshot has only the claims and volumes. The status reports on the others. */
    private GroupState withPreflight(ResourceGroup group, GroupState state, OptionalReads optional) {
        var declared = state.declared();
        var pods = cluster.pods(declared.namespace(), declared.name()).stream()
                .filter(pod -> pod.getSpec().getNodeName() != null && !pod.isMarkedForDeletion()).toList();
        var found = optional.orElse(() -> new Preflight(cluster, declared.kubectl()).check(pods,
                node -> ClaimUser.of(cluster.podsBound(node))), List::<NextPods.Risk>of);
        var reported = group.condition("ReadyToFailOver").filter(c -> Reason.DependencyMissing.matches(c.getReason()))
                .map(c -> new NextPods.Risk(Reason.DependencyMissing, c.getMessage()));
        var around = state.surroundings();
        return state.with(around
                .withNextPods(around.nextPods().withRisks(Stream.concat(reported.stream(), found.stream()).toList())));
    }

    private static ObservedNode asReported(ObservedNode node, OwnerStatus owner, Duration grace) {
        if (owner.vote() != OwnerStatus.Vote.Counted) {
            return node.silentFor(grace);
        }
        return new ObservedNode(node.name(), node.exists(), node.machine(), Heartbeat.heard(Duration.ZERO),
                node.ready(), Duration.ZERO, node.cordoned(),
                Optional.of("a remediation").filter(_ -> Reason.Remediation.matches(owner.reason())),
                node.outOfService(), node.room(), node.fences(), node.fencer(), node.record());
    }

    private static Optional<String> unsettled(ResourceGroup group, ResourceGroupStatus status) {
        if (!Objects.equals(status.observedGeneration(), group.getMetadata().getGeneration())) {
            return Optional.of("The operator has not reconciled its current spec yet.");
        }
        return group.condition("Ready").filter(ready -> !ready.getStatus().equals("True"))
                .or(() -> group.condition("Quorate").filter(quorate -> quorate.getStatus().equals("Unknown")))
                .map(c -> "It is not healthy now (" + c.getReason() + ").")
                .or(() -> status.owners().stream().filter(owner -> Reason.Unproven.matches(owner.reason())).findFirst()
                        .map(OwnerStatus::message))
                .or(() -> group.condition("ReadyToFailOver")
                        .filter(c -> Reason.parse(c.getReason()).filter(OPERATOR_FINDINGS::contains).isPresent())
                        .map(Condition::getMessage));
    }

    private static Optional<String> mismatch(GroupState state, ResourceGroup group, ResourceGroupStatus status) {
        if (state.nodes().values().stream().allMatch(node -> node.record().isEmpty())) {
            return Optional
                    .of("The records of its nodes are not in the operator's namespace. Check --operator-namespace.");
        }
        var report = Planner.plan(state).report();
        var reported = status.owners().stream().collect(Collectors.toMap(OwnerStatus::node, owner -> owner));
        var sameOwners = report.owners().stream().allMatch(own -> reported.containsKey(own.node())
                && own.barred() == (reported.get(own.node()).takeOver() == OwnerStatus.TakeOver.Impossible));
        var promise = group.condition("ReadyToFailOver");
        var own = report.condition(ConditionType.ReadyToFailOver);
        var sameProof = promise.stream().noneMatch(c -> c.getStatus().equals("True") && own.reason() == Reason.NoFencing
                || Reason.NoFencing.matches(c.getReason()) && own.answer() != Report.Answer.FALSE);
        return sameOwners && sameProof && report.activeNode().equals(Optional.ofNullable(status.activeNode()))
                ? Optional.empty()
                : Optional.of(
                        "Its status does not match the objects in the cluster. The operator refreshes it within five minutes.");
    }
}
