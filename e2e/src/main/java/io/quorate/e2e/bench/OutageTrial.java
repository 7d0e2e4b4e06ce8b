package io.quorate.e2e.bench;

import io.quorate.e2e.bench.FailureSchedule.Round;
import io.quorate.e2e.cluster.ClusterWait;
import io.quorate.e2e.cluster.Groups;
import io.quorate.e2e.realnode.RealNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.awaitility.Awaitility;

/** Injects one failure into a healthy {@link DatabaseCluster}, waits for its outcome, and repairs the cluster. */
public final class OutageTrial {
    /** How long a group may stay Ready after its instance has died. It is the default period of a readiness probe. */
    private static final Duration STATUS_DELAY = Duration.ofSeconds(10);

    /**
     * @param gap the longest time between two acknowledged commits, from the failure until after its repair
     * @param plainGap the same for a StatefulSet without Quorate, if the scenario has one
     * @param selfFence what became of the node that was active, if the nodes have watchdogs
     * @param notes what the scenario has chosen for this run
     * @param problems lost rows, corruption, and anything else that must not happen
     */
    public record Result(Instant failedAt, CommitGap gap, Optional<CommitGap> plainGap,
            Optional<SelfFence> selfFence, List<String> notes, List<String> problems) {}

    final DatabaseCluster cluster;
    final Round round;
    final List<String> notes = new ArrayList<>();
    private final Groups groups;
    private final Set<String> problems = new LinkedHashSet<>();
    private Optional<PlainSystem> plain = Optional.empty();
    private Instant healthySince = Instant.now();

    public OutageTrial(DatabaseCluster cluster, Round round) {
        this.cluster = cluster;
        this.round = round;
        groups = new Groups(cluster.plane().client(), Postgres.NAMESPACE);
    }

    public Result play() {
        var scenario = round.scenario();
        cluster.setNodes(cluster.owners(), List.of());
        cluster.awaitHealthy();
        healthySince = Instant.now();
        scenario.prepare(this);
        var active = cluster.activeNode();
        var pod = cluster.instanceUid();
        var failedAt = Instant.now();
        scenario.inject(this, active, cluster.ownersExcept(active));
        switch (scenario.outcome()) {
            case MOVES -> awaitService(node -> !node.equals(active.name()));
            case RECOVERS -> awaitService(_ -> true);
            case STAYS -> cluster.client().awaitCommitAfter(Instant.now());
        }
        plain.ifPresent(system -> system.client().awaitCommitAfter(Instant.now()));
        scenario.undo(this, active);
        cluster.owners().forEach(RealNode::repair);
        cluster.awaitHealthy();
        require(scenario.outcome() != Scenario.Outcome.STAYS || cluster.instanceUid().equals(pod),
                "the instance was replaced");
        var gap = cluster.client().longestGapSince(failedAt);
        cluster.checkDisk().ifPresent(problems::add);
        cluster.ownersExcept(active).stream()
                .filter(node -> cluster.selfFenceSince(node, failedAt).equals(Optional.of(SelfFence.RESET)))
                .forEach(node -> problems.add("the standby " + node.name() + " was reset"));
        cluster.client().lostRows().stream().findFirst()
                .ifPresent(row -> problems.add("acknowledged rows are lost, the first is " + row));
        cluster.client().corruption().lines().forEach(line -> problems.add("pg_amcheck: " + line));
        return new Result(failedAt, gap,
                plain.map(system -> system.client().longestGapSince(failedAt)),
                cluster.selfFenceSince(active, failedAt), List.copyOf(notes),
                List.copyOf(problems));
    }

    void require(boolean condition, String problem) {
        if (!condition) {
            problems.add(problem);
        }
    }

    boolean hasEventSince(String reason, Instant time) {
        return cluster.plane().client().v1().events().inNamespace(Postgres.NAMESPACE).withField("reason", reason).list()
                .getItems().stream()
                .anyMatch(event -> Instant.parse(event.getLastTimestamp()).isAfter(time));
    }

    /** Measures the outage of this workload too. */
    void compareWith(PlainSystem system) {
        plain = Optional.of(system);
    }

    /** Waits until the nodes have been healthy for as long as the round says. */
    void settle() {
        cluster.client().awaitCommitAfter(healthySince.plus(round.calm()));
    }

    /** Lets a failure last for a time. */
    void pause(Duration time) {
        Awaitility.await().forever().pollDelay(time).until(() -> true);
    }

    /** Like {@link #pause}, and checks that the group asks for no person meanwhile. */
    void endure(Duration time) {
        var end = Instant.now().plus(time);
        ClusterWait.until("the failure has lasted for " + time, () -> {
            checkNotStalled();
            return Instant.now().isAfter(end);
        });
    }

    /** Waits until the group has left the node on which its instance has just died, and checks that it does not claim to be ready there. */
    void awaitDeparture(RealNode node) {
        var deadline = Instant.now().plus(STATUS_DELAY);
        ClusterWait.until("the group leaves " + node.name(), () -> {
            var isOverdue = Instant.now().isAfter(deadline);
            var isReady = holds("Ready");
            var hasLeft = !node.name().equals(groups.activeNode(Postgres.GROUP));
            require(!isOverdue || !isReady || hasLeft, "the group was Ready although its instance had died");
            return hasLeft || holds("Stalled");
        });
    }

    /** Waits until a condition has this status, and a message that contains the text. */
    void awaitCondition(String condition, String status, String text) {
        ClusterWait.until(condition + " says: " + text,
                () -> groups.status(Postgres.GROUP, condition).equals(status)
                        && groups.message(Postgres.GROUP, condition).contains(text));
    }

    void awaitService(Predicate<String> isExpectedNode) {
        var since = Instant.now();
        ClusterWait.until("the group serves again", () -> {
            checkNotStalled();
            return holds("Ready") && isExpectedNode.test(groups.activeNode(Postgres.GROUP))
                    && cluster.client().hasCommitAfter(since);
        });
        cluster.client().awaitCommitAfter(Instant.now());
    }

    private void checkNotStalled() {
        if (holds("Stalled")) {
            problems.add("the group asked for a person: " + groups.message(Postgres.GROUP, "Stalled"));
        }
    }

    private boolean holds(String condition) { return groups.status(Postgres.GROUP, condition).equals("True"); }
}
