package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.core.record.Claim;
import io.quorate.core.record.Evidence;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.voting.LeaseTiming;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A group with a shared volume runs on n1, and there is no fencing method. {@link LateWriteJudge} checks every step. */
class WatchdogScenariosTest {

    private final HealthyCluster cluster = new HealthyCluster(1, Optional.of(LeaseTiming.DEFAULT_HOLD));
    private final World world = cluster.world;
    private final Machine active = world.machines.get("n1");

    @BeforeEach
    void useSharedVolumes() {
        world.server.methods.clear();
        world.controllers.sharedVolumes = true;
    }

    @Test
    void a_node_that_flushes_is_left_without_a_reset() {
        var guard = startWithWatchdog();

        cutOff();
        cluster.advance(40);

        assertFailedOver(Evidence.Kind.SelfFenced);
        assertThat(guard.resets).isZero();
    }

    @Test
    void the_watchdog_stops_the_pod_if_agent_and_guard_are_both_dead() {
        var guard = startWithWatchdog();

        stopAgent(600);
        guard.exit(600);
        cluster.advance(40);

        assertFailedOver(Evidence.Kind.SelfFenced);
        assertThat(guard.resets).isOne();
    }

    @Test
    void the_lock_outlasts_a_slow_clock_and_a_guard_that_dies_just_before_the_reset() {
        world.machines.values().forEach(m -> m.pace = new Machine.Pace((m == active ? 11 : 13) / 12.0, Duration.ZERO));
        var guard = startWithWatchdog();
        guard.diesBeforeReset = true;

        cutOff();
        active.volumes.reachesStorage = false;
        // An operator that reacts within a second accepts the seal as early as possible.
        for (var left = 40; left > 0; left--) {
            world.pass(1, List.of(cluster.operator), true);
            cluster.reconcile();
            world.agents.syncNow(cluster.operator);
            cluster.reconcile();
        }

        assertFailedOver(Evidence.Kind.SelfFenced);
        assertThat(guard.resets).isOne();
    }

    @Test
    void a_seal_does_not_count_for_a_volume_that_a_quick_reboot_has_mounted_again() {
        var guard = startWithWatchdog();
        var first = podUid();

        active.reboot(world.millis);
        stopAgent(600);
        guard.exit(600);
        await(() -> active.volumes.isMounted(first));
        active.volumes.reachesStorage = false;
        cluster.advance(90);
        assertThat(record().instance(first)).hasValueSatisfying(old -> assertThat(old.settled()).isFalse());

        active.volumes.reachesStorage = true;
        world.agents.heal(active);
        guard.exit(0);
        cluster.advance(90);
        assertThat(world.lateWrites.checkedEvidence()).containsExactly(Evidence.Kind.StopProof);
        assertThat(world.running("db")).singleElement().isNotEqualTo(first);
    }

    @Test
    void a_drain_waits_for_a_slow_unmount_and_resets_no_node() {
        var guard = startWithWatchdog();
        guard.canFlush = false;

        active.volumes.reachesStorage = false;
        world.cordon("n1", true);
        world.server.delete(pod(), OptionalLong.empty());
        cluster.advance(60);
        assertThat(world.running("db")).isEmpty();

        active.volumes.reachesStorage = true;
        cluster.advance(60);
        assertFailedOver(Evidence.Kind.StopProof);
        assertThat(guard.resets).isZero();
        assertThat(guard.watchdog.isArmed()).isFalse();
    }

    @Test
    void the_gate_opens_only_once_the_watchdog_is_armed() {
        var guard = enableWatchdog();
        cluster.advance(4);
        guard.exit(14);

        declare();
        await(() -> !world.server.pods.isEmpty() && ApiServer.open(pod()));

        assertThat(guard.watchdog.isArmed()).isTrue();
    }

    @Test
    void the_watch_of_a_deleted_gated_pod_does_not_keep_its_successor_from_being_flushed() {
        var guard = enableWatchdog();
        active.full = true;
        declare();
        await(guard.watchdog::isArmed);

        // The agent misses the assignment that names the pod as stopped.
        world.server.delete(pod(), OptionalLong.empty());
        active.full = false;
        for (var round = 0; round < 2; round++) {
            world.others(true);
            cluster.operator.informers.deliver(true);
            cluster.reconcile();
        }
        cluster.advance(60);
        assertThat(record().held()).map(Claim::node).contains("n1");
        cutOff();
        cluster.advance(40);

        assertThat(record().held()).map(Claim::node).contains("n2");
        assertThat(guard.resets).isZero();
    }

    @Test
    void a_pod_is_watched_although_its_agent_lacked_the_assignment_before_the_mount() {
        var guard = enableWatchdog();
        active.volumes.reachesStorage = false;
        declare();
        await(() -> !active.awaited.isEmpty());

        active.agent = null;
        active.disk.assignments.clear();
        active.reachable = false;
        world.pass(1, List.of(), true);
        active.reachable = true;
        cluster.advance(4);
        active.volumes.reachesStorage = true;
        cluster.advance(60);

        assertThat(active.running(world.millis)).hasSize(1);
        assertThat(guard.watchdog.isArmed()).isTrue();
    }

    @Test
    void a_node_that_is_no_longer_an_owner_disarms_its_watchdog_although_no_epoch_follows() {
        world.agents.addWatchdog(world.buy("n4"));
        var guard = enableWatchdog();
        active.full = true;
        declare();
        await(guard.watchdog::isArmed);

        List.of("n2", "n3", "n4").forEach(node -> world.cordon(node, true));
        world.groups.list("db", List.of("n2", "n3", "n4"));
        world.server.delete(pod(), OptionalLong.empty());
        cluster.advance(30);

        assertThat(record().epoch()).isOne();
        assertThat(guard.watchdog.isArmed()).isFalse();
        assertThat(guard.resets).isZero();
    }

    @ParameterizedTest(name = "the operator is upgraded first: {0}")
    @ValueSource(booleans = {true, false})
    void enabling_the_watchdog_takes_one_epoch_and_no_restart(boolean operatorFirst) {
        cluster.start("db", "nodes: [n1, n2, n3]", 1);
        var first = podUid();

        inOrder(operatorFirst, () -> restartOperator(true),
                () -> world.machines.values().forEach(world.agents::addWatchdog));

        assertThat(record().epoch()).isEqualTo(2);
        assertThat(world.running("db")).containsExactly(first);
        cutOff();
        cluster.advance(40);
        assertFailedOver(Evidence.Kind.SelfFenced);
    }

    @ParameterizedTest(name = "the operator is upgraded first: {0}")
    @ValueSource(booleans = {true, false})
    void disabling_the_watchdog_takes_one_epoch_and_no_restart(boolean operatorFirst) {
        startWithWatchdog();
        var first = podUid();

        inOrder(operatorFirst, () -> restartOperator(false), () -> removeWatchdogs(false, world::away));

        assertThat(record().epoch()).isEqualTo(2);
        assertThat(world.running("db")).containsExactly(first);
        cutOff();
        cluster.advance(60);
        assertThat(record().unsettled()).singleElement().matches(instance -> instance.podUid().equals(first));
    }

    /** The operator reacts before the old agent has left, so the agent of 0.2.0 inherits a new epoch with a watchdog. */
    @Test
    void a_rollback_of_the_agents_to_0_2_0_takes_two_epochs_and_no_restart() {
        startWithWatchdog();
        var first = podUid();

        removeWatchdogs(true, cluster::advance);
        cluster.advance(300);

        assertThat(record().epoch()).isEqualTo(3);
        assertThat(record().currentConfig()).hasValueSatisfying(config -> assertThat(config.hasWatchdog()).isFalse());
        assertThat(world.running("db")).containsExactly(first);
    }

    @Test
    void agents_of_0_2_0_get_no_watchdog_and_cause_no_new_epoch() {
        world.machines.values().forEach(machine -> machine.dropsWatchdogKey = true);
        restartOperator(true);

        declare();
        cluster.advance(300);

        assertThat(record().epoch()).isOne();
        assertThat(world.running("db")).hasSize(1);
    }

    /** Returns the guard of n1. */
    private SimulatedGuard enableWatchdog() {
        world.machines.values().forEach(world.agents::addWatchdog);
        restartOperator(true);
        return active.guard.orElseThrow();
    }

    private SimulatedGuard startWithWatchdog() {
        var guard = enableWatchdog();
        declare();
        cluster.advance(60);
        assertThat(active.running(world.millis)).hasSize(1);
        assertThat(record().epoch()).isOne();
        return guard;
    }

    private void declare() {
        world.groups.declare("db", Groups.spec("nodes: [n1, n2, n3]" + WatchdogPlot.DEFAULTS), true, "1");
    }

    private void restartOperator(boolean watchdog) {
        world.agents.setWatchdog(watchdog);
        cluster.startOperator();
    }

    /** Replaces each agent as a rolling update does: it leaves once its guard has disarmed the watchdog. */
    private void removeWatchdogs(boolean rollback, IntConsumer passSeconds) {
        for (var machine : world.machines.values()) {
            var guard = machine.guard.orElseThrow();
            machine.agent.endWatches();
            passSeconds.accept(2);
            assertThat(guard.watchdog.isArmed()).isFalse();
            assertThat(guard.resets).isZero();
            machine.guard = Optional.empty();
            machine.dropsWatchdogKey = rollback;
            machine.agent = null;
            cluster.advance(2);
        }
    }

    private void inOrder(boolean operatorFirst, Runnable operator, Runnable agents) {
        (operatorFirst ? operator : agents).run();
        cluster.advance(60);
        (operatorFirst ? agents : operator).run();
        cluster.advance(120);
    }

    private void cutOff() {
        active.reachable = false;
        active.sends = false;
        active.hears = false;
    }

    private void stopAgent(int seconds) {
        active.agent = null;
        active.agentFrom = world.millis + seconds * 1000L;
    }

    private void await(BooleanSupplier condition) {
        for (var left = 30; left > 0 && !condition.getAsBoolean(); left--) {
            cluster.advance(2);
        }
        assertThat(condition.getAsBoolean()).as("the awaited condition").isTrue();
    }

    private void assertFailedOver(Evidence.Kind evidence) {
        assertThat(world.lateWrites.checkedEvidence()).containsExactly(evidence);
        assertThat(world.machines.get("n2").running(world.millis)).hasSize(1);
    }

    private GroupRecord record() { return world.judge.record("db"); }

    private Pod pod() { return world.server.pods.get("db-0"); }

    private String podUid() { return pod().getMetadata().getUid(); }
}
