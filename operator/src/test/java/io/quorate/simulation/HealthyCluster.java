package io.quorate.simulation;

import io.quorate.port.ApiException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** A simulated cluster for scripted scenarios: nodes n1 to n3, a fencing method, one operator, and no random faults. */
final class HealthyCluster {

    private static final int TICK_SECONDS = 2;

    final World world;
    /** The operator's read requests, in order. */
    final List<String> reads = new ArrayList<>();
    /** The operator's write requests, in order. */
    final List<String> writes = new ArrayList<>();
    SimulatedOperator operator;

    /** Selects the requests that fail: reads by the name of their method, writes by their object. */
    Predicate<String> failing = _ -> false;

    /** The number of requests that have failed. */
    int errors;

    HealthyCluster() { this(1, false); }

    HealthyCluster(long seed, boolean agents) {
        this(seed, Optional.of(Duration.ofSeconds(3 + Math.floorMod(seed, 8))).filter(_ -> agents));
    }

    /** @param hold the agents' hold; empty for a cluster without agents */
    HealthyCluster(long seed, Optional<Duration> hold) {
        world = new World(new Random(seed), false);
        hold.ifPresent(time -> {
            world.agents.enable(time);
            world.agents.installBeforeGroups();
        });
        IntStream.rangeClosed(1, 3).forEach(i -> world.buy("n" + i));
        world.power.install();
        startOperator();
        advance(20);
    }

    /** Starts an operator with the current settings, in place of any earlier one. */
    void startOperator() {
        operator = new SimulatedOperator("one", world, new OperatorClock(() -> world.millis, 0, 1),
                new RequestRecorder());
        world.server.groups.keySet().forEach(operator.queue::add);
    }

    /** Lets every request succeed at once, and records it. */
    private final class RequestRecorder implements Connection.Fate {

        @Override
        public void before(String what) {
            reads.add(what);
            if (failing.test(what)) {
                errors++;
                throw new ApiException(500, false, "injected error in " + what, null);
            }
        }

        @Override
        public void after() {}

        @Override
        public Connection.Question asks(String node) { return world.asks(operator, node); }

        @Override
        public void carry(Look look, String what, Runnable write) {
            reads.removeLast();
            writes.add(what);
            write.run();
        }
    }

    /**
     * Declares a group with a StatefulSet, and gives it time to start.
     *
     * @param spec the fields of the spec in YAML's flow style, without the outer braces
     */
    void start(String group, String spec, int cpus) {
        world.groups.declare(group, Groups.spec(spec), true,
                Integer.toString(cpus));
        advance(30);
    }

    /** Advances time. After each tick the operator reconciles until its work queue is empty. */
    void advance(int seconds) {
        for (var left = seconds; left > 0; left -= TICK_SECONDS) {
            world.pass(TICK_SECONDS, List.of(operator), true);
            reconcile();
        }
    }

    /** Lets the operator reconcile until its work queue is empty, while no time passes. */
    void reconcile() {
        // Bounded, because a fence whose reconciliation fails is queued again at once.
        for (var passes = 20; passes > 0 && reconcileQueued(); passes--) {
            operator.informers.deliver(true);
        }
    }

    /** Reconciles each fence and each group that is queued, and returns whether there was any. */
    private boolean reconcileQueued() {
        var fences = world.server.fences.keySet().stream().filter(operator.queue::isDue)
                .toList();
        fences.forEach(operator::fence);
        var groups = world.server.groups.keySet().stream().filter(operator.queue::isDue)
                .toList();
        groups.forEach(operator::reconcile);
        return !fences.isEmpty() || !groups.isEmpty();
    }
}
