package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.reason.Reason;
import io.quorate.core.record.Decision;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.report.ConditionType;
import io.quorate.core.report.Report;
import io.quorate.core.report.Report.Answer;
import io.quorate.sampling.Tags;
import io.quorate.simulation.PodNeeds.GroupFault;
import io.quorate.simulation.PodNeeds.NodeFault;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;
import org.junit.jupiter.params.provider.ValueSource;

/** Takes away what pods need, at the default timings. {@code -Dschedules} and {@code -Dfirst} select other seeds. */
class PodNeedsTest {

    private static final String FAILOVER = "failover: {unhealthyConditions: [{type: KernelDeadlock}]}";
    private static final String FIXED = "nodes: [n1, n2, n3], failback: {policy: Automatic}, " + FAILOVER;
    private static final String POOL = "owners: {selector: {}}, " + FAILOVER;
    private static final int EVENTS = 6;
    private static final int MOVE_SECONDS = 60;

    private HealthyCluster cluster;
    private PodNeeds needs;

    private void start(long seed, boolean agents, String spec) {
        cluster = new HealthyCluster(seed, agents);
        needs = cluster.world.controllers.needs;
        needs.enabled = true;
        needs.restore("db");
        cluster.world.power.makeReliable();
        cluster.world.buy("n4");
        cluster.world.buy("n5");
        cluster.advance(30);
        cluster.start("db", spec, 1);
        cluster.advance(30);
        assertThat(runs()).isTrue();
    }

    private static LongStream seeds(int count) {
        var first = Long.getLong("first", 0);
        return LongStream.range(first, first + Integer.getInteger("schedules", count));
    }

    @Test
    @Tag(Tags.SEARCH)
    void the_invariants_hold_when_these_faults_come_between_all_others() {
        assertThat(seeds(30).boxed())
                .allSatisfy(seed -> new Schedule(seed, false, world -> new PodNeedsPlot(world, seed % 3 == 0)).run());
    }

    /** Each event is a fault that the API shows, and then a request to move. The last one is a power cut. */
    @Test
    void no_move_takes_a_group_down_and_the_promise_holds() {
        var promised = seeds(40).filter(seed -> {
            var random = new Random(seed * 7919 + 17);
            start(seed, seed % 4 == 0, seed % 2 == 0 ? FIXED : POOL);
            for (var left = EVENTS; left > 0; left--) {
                injectVisibleFault(random);
                cluster.advance(2);
                cluster.world.server.ask("db", null, active(), 40);
                assertThat(longestOutage()).as("seed %d: %s", seed, report().conditions()).isLessThan(MOVE_SECONDS);
            }
            cluster.advance(600);
            new FailoverPromise(cluster.world, cluster.operator, () -> cluster.advance(6)).check();
            return cluster.world.occurred.contains(Fault.PROMISED_FAILOVER);
        }).count();

        assertThat(promised).isPositive();
    }

    /** Advances past the poll for what a move waits for, and on to the end of any move. Returns the longest time in which the group was not ready. */
    private int longestOutage() {
        var longest = 0;
        var down = 0;
        for (var seconds = 0; longest < MOVE_SECONDS
                && (seconds < 80 || report().condition(ConditionType.Ready).answer() != Answer.TRUE); seconds += 2) {
            cluster.advance(2);
            down = report().condition(ConditionType.Ready).answer() == Answer.TRUE && runs() ? 0 : down + 2;
            longest = Math.max(longest, down);
        }
        return longest;
    }

    private void injectVisibleFault(Random random) {
        var node = "n" + (1 + random.nextInt(5));
        var visible = Stream.of(NodeFault.values()).filter(fault -> !fault.isHidden()).toList();
        switch (random.nextInt(5)) {
            case 0 -> needs.inject("db", List.of(GroupFault.values()).get(random.nextInt(GroupFault.values().length)));
            case 1 -> needs.restore("db");
            case 2 -> needs.repair(node);
            default -> needs.inject(node, visible.get(random.nextInt(visible.size())));
        }
    }

    @ParameterizedTest
    @EnumSource(mode = Mode.EXCLUDE, names = "UNHEALTHY")
    void a_group_that_no_node_can_start_is_stalled_within_two_minutes_and_recovers_by_itself(NodeFault fault) {
        for (var spec : List.of(FIXED, POOL)) {
            start(1, false, spec);
            cluster.world.machines.keySet().forEach(node -> needs.inject(node, fault));
            cluster.world.server.delete(cluster.world.server.pods.get("db-0"), OptionalLong.empty());

            cluster.advance(120);
            assertThat(stalled().answer()).as("%s: %s", spec, report().conditions()).isEqualTo(Answer.TRUE);
            assertThat(stalled().message()).containsAnyOf("Too many pods", "no healthy devices",
                    "the volume is not available", "CSI driver", "capacity for pods");

            cluster.world.machines.keySet().forEach(needs::repair);
            cluster.advance(180);
            assertThat(runs()).isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"CLAIM_DELETED", "CONFIG_MAP_DELETED"})
    void a_missing_object_stalls_the_group_promptly_and_blames_no_node(GroupFault fault) {
        start(1, false, POOL);
        var before = cluster.world.judge.record("db");
        needs.inject("db", fault);
        cluster.world.server.delete(cluster.world.server.pods.get("db-0"), OptionalLong.empty());

        cluster.advance(40);
        assertThat(stalled().reason()).isEqualTo(Reason.DependencyMissing);

        cluster.advance(900);
        assertThat(cluster.world.judge.record("db")).returns(before.epoch(), GroupRecord::epoch)
                .returns(before.owners(), GroupRecord::owners)
                .returns(List.of(), GroupRecord::avoided);
    }

    @ParameterizedTest
    @EnumSource(names = {"SCHEDULER_REJECTS", "KUBELET_REJECTS"})
    void an_owner_that_rejects_the_pod_gives_way_within_30_seconds(NodeFault fault) {
        start(1, false, POOL);
        var owners = cluster.world.judge.record("db").owners();
        var first = active();
        owners.forEach(node -> needs.inject(node, fault));
        cluster.world.server.delete(cluster.world.server.pods.get("db-0"), OptionalLong.empty());

        cluster.advance(30);
        assertThat(cluster.world.judge.record("db").owners()).doesNotContain(first);

        cluster.advance(90);
        assertThat(runs()).isTrue();
    }

    @Test
    void a_rejection_by_every_node_leads_through_only_a_few_of_a_large_pool() {
        start(1, false, POOL);
        IntStream.rangeClosed(6, 20).forEach(i -> cluster.world.buy("n" + i));
        cluster.world.machines.keySet().forEach(node -> needs.inject(node, NodeFault.SCHEDULER_REJECTS));
        cluster.world.server.delete(cluster.world.server.pods.get("db-0"), OptionalLong.empty());

        cluster.advance(120);
        assertThat(stalled().answer()).isEqualTo(Answer.TRUE);

        cluster.advance(170);
        assertThat(cluster.world.judge.record("db").avoided()).hasSizeLessThan(10);
    }

    @ParameterizedTest
    @ValueSource(strings = {FIXED, POOL})
    void a_condition_that_follows_the_group_moves_it_twice_in_an_hour(String spec) {
        start(1, false, spec);
        for (var minutes = 0; minutes < 55; minutes++) {
            cluster.world.machines.keySet().forEach(needs::repair);
            needs.inject(active(), NodeFault.UNHEALTHY);
            cluster.advance(60);
        }

        assertThat(cluster.world.judge.record("db").history()).filteredOn(move -> !move.from().isEmpty())
                .extracting(Decision::action)
                .containsExactly(Decision.Action.Move, Decision.Action.Move);
    }

    @Test
    void a_group_costs_no_request_between_resyncs_while_a_standby_lacks_a_driver_and_its_volume_is_held() {
        start(1, false, FIXED);
        needs.inject("n2", NodeFault.NO_DRIVER);
        needs.inject("db", GroupFault.VOLUME_HELD);
        cluster.advance(640);
        assertThat(report().condition(ConditionType.ReadyToFailOver).reason()).isEqualTo(Reason.VolumeInUse);
        cluster.operator.resync("db");
        cluster.reads.clear();
        cluster.writes.clear();

        cluster.advance(200);

        assertThat(cluster.reads).isEmpty();
        assertThat(cluster.writes).isEmpty();
    }

    @Test
    void a_failover_does_not_wait_for_a_preflight_read_that_fails() {
        start(1, true, FIXED);
        cluster.world.machines.get("n1").power(false);
        cluster.failing = read -> read.equals("referenced") && cluster.world.running("db").isEmpty();

        cluster.advance(24);

        assertThat(runs()).isTrue();
    }

    private Report report() { return cluster.operator.report("db"); }

    private Report.Condition stalled() { return report().condition(ConditionType.Stalled); }

    private String active() { return cluster.world.judge.record("db").claim().orElseThrow().node(); }

    private boolean runs() { return !cluster.world.running("db").isEmpty(); }
}
