package io.quorate.simulation;

import io.quorate.port.ApiException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A cluster and what befalls it, drawn from a seed; then the end of all faults. The judge looks after each event. */
final class Schedule {

    private static final int MOST_EVENTS = 160;
    private static final int DEPTH = 2;
    private static final int RECURRING_ERRORS = 8;

    final World world;
    private final Random random;
    private final Plot plot;
    private final SimulatedOperator[] operators;
    private final Set<String> cutOff = new HashSet<>();
    private final Set<String> stalled = new HashSet<>();
    private final Map<String, Integer> errorsLeft = new HashMap<>();
    private final List<Late> inFlight = new ArrayList<>();
    private boolean over;
    private int depth;

    /** A write on its way, or one that arrives a second time. */
    private record Late(Look look, String what, Runnable write, int losses) {}

    /** Negative seeds have node pools. */
    Schedule(long seed, boolean telling) {
        this(seed, telling, world -> new MixedPlot(world, seed < 0));
    }

    Schedule(long seed, boolean telling, Function<World, Plot> plots) {
        random = new Random(seed * 7919L + 17);
        world = new World(random, telling);
        plot = plots.apply(world);
        plot.populate();
        operators = Stream.of("one", "two").limit(plot.operators()).map(this::started)
                .toArray(SimulatedOperator[]::new);
        world.pass(14, watching(), false);
    }

    private SimulatedOperator started(String name) {
        var clock = new OperatorClock(() -> world.millis, random.nextInt(180_000) - 90_000L,
                1 + (random.nextInt(401) - 200) / 1e6);
        var self = new SimulatedOperator[1];
        self[0] = new SimulatedOperator(name, world, clock, new Connection.Fate() {
            @Override
            public void before(String what) { Schedule.this.before(self[0], what); }

            @Override
            public void after() { Schedule.this.heldUp(self[0], 60); }

            @Override
            public Connection.Question asks(String node) { return world.asks(self[0], node); }

            @Override
            public void carry(Look look, String what, Runnable write) {
                Schedule.this.carry(look, what, write);
            }
        });
        return self[0];
    }

    private List<SimulatedOperator> watching() {
        return Stream.of(operators).filter(o -> !cutOff.contains(o.name) && !stalled.contains(o.name)).toList();
    }

    private void heldUp(SimulatedOperator operator, int oneIn) {
        if (!over && !operator.killed && depth < DEPTH && random.nextInt(oneIn) == 0) {
            depth++;
            world.tell(() -> operator.name + " is held up, and meanwhile:");
            event();
            world.tell(() -> operator.name + " goes on");
            depth--;
        }
        if (operator.killed) {
            throw new Connection.Killed();
        }
    }

    /** Between any two calls of an operator everything else may go on, or its process may end. */
    private void before(SimulatedOperator operator, String request) {
        heldUp(operator, 20);
        if (!over && (cutOff.contains(operator.name) || fails(request))) {
            throw Connection.noAnswer();
        }
    }

    /** Some errors recur often enough for the operator to work around them. */
    private boolean fails(String request) {
        if (random.nextInt(200) == 0) {
            errorsLeft.put(request, random.nextInt(3) == 0 ? RECURRING_ERRORS : 1);
        }
        return errorsLeft.computeIfPresent(request, (_, left) -> left == 0 ? null : left - 1) != null;
    }

    private void carry(Look look, String what, Runnable write) {
        var fate = over ? 0 : random.nextInt(100);
        if (fate < 92) {
            apply(look, write);
        } else if (fate < 95) {
            apply(look, write);
            world.tell(() -> "the write of " + what + " takes effect, and no answer comes");
            throw Connection.noAnswer();
        } else if (fate < 97) {
            inFlight.add(new Late(look, what, write, world.judge.losses(look.group())));
            world.tell(() -> "the write of " + what + " gets no answer; it is still on its way");
            throw Connection.noAnswer();
        } else if (fate < 98) {
            throw Connection.noAnswer();
        } else {
            apply(look, write);
            inFlight.add(new Late(look, what, write, world.judge.losses(look.group())));
        }
    }

    private void apply(Look look, Runnable write) {
        var before = world.judge.writing;
        world.judge.writing = look;
        try {
            write.run();
            world.judge.writes++;
        } finally {
            world.judge.writing = before;
        }
        world.judge.check();
    }

    private void deliver(Late late) {
        if (late.losses() != world.judge.losses(late.look().group())) {
            // It would make the lost record anew as it was: safe, but only a person could tell.
            return;
        }
        try {
            apply(late.look(), late.write());
            world.tell(() -> "a late write of " + late.what() + " by " + late.look().operator() + " takes effect");
        } catch (ApiException e) {
            world.tell(() -> "a late write of " + late.what() + " by " + late.look().operator() + " is refused");
        }
    }

    /** Faults, then none; the story ends when all is as it should be, or with what is broken. */
    void run() { run(1); }

    void run(int fewestEvents) {
        // Most stories are short: other beginnings show more than longer middles.
        for (var left = fewestEvents
                + (int) (MOST_EVENTS * random.nextDouble() * random.nextDouble()); left > 0; left--) {
            event();
        }
        over = true;
        cutOff.clear();
        inFlight.forEach(this::deliver);
        Stream.of(operators).skip(1).forEach(operator -> operator.killed = true);
        plot.recover(operators[0]);
    }

    private void event() {
        var dice = random.nextInt(100);
        if (!plot.play(dice, this::target)) {
            proceed(dice);
        }
        world.judge.check();
        world.tell(world::words);
    }

    private void proceed(int dice) {
        if (dice < 48) {
            work();
        } else if (dice < 68) {
            time(random.nextInt(4) == 0 ? 25 : 1 + random.nextInt(8));
        } else if (dice < 71) {
            operator();
        } else if (dice < 95 && !inFlight.isEmpty()) {
            deliver(inFlight.remove(random.nextInt(inFlight.size())));
        } else {
            world.others(false);
        }
    }

    private Machine target() {
        var busy = world.machines.values().stream().filter(m -> !m.containers.isEmpty()).toList();
        var from = busy.isEmpty() || random.nextBoolean() ? List.copyOf(world.machines.values()) : busy;
        return from.get(random.nextInt(from.size()));
    }

    private void work() {
        var operator = operators[random.nextInt(4) == 0 ? operators.length - 1 : 0];
        if (stalled.contains(operator.name)) {
            return;
        }
        for (var fence : List.copyOf(world.server.fences.keySet())) {
            if (random.nextInt(3) == 0) {
                operator.fence(fence);
            }
        }
        var groups = List.copyOf(world.server.groups.keySet());
        if (groups.isEmpty()) {
            return;
        }
        var group = groups.get(random.nextInt(groups.size()));
        for (var left = random.nextInt(10); left >= 0; left--) {
            if (!operator.advance(group)) {
                return;
            }
        }
    }

    private void time(int seconds) {
        if (random.nextInt(40) == 0) {
            world.tell(() -> "the API server is away for " + 3 * seconds + " s");
            world.away(3 * seconds);
            return;
        }
        // Votes have to run out before anything comes of it.
        if (depth == 0 && random.nextInt(world.agents.enabled() ? 5 : 10) == 0) {
            calm();
            return;
        }
        world.tell(() -> seconds + " s pass");
        world.pass(seconds, watching(), false);
    }

    /**
     * Nothing befalls anybody for a minute: what was begun comes to its end, such as the fence of a silent node. Only agents lose each
     * other for about as long as votes last.
     */
    private void calm() {
        world.tell(() -> "a minute passes, and all is looked after");
        depth = DEPTH;
        for (var left = 60; left > 0;) {
            var seconds = world.agents.installed() ? 1 + random.nextInt(6) : 6;
            left -= seconds;
            if (world.agents.installed() && random.nextInt(5) == 0) {
                plot.disturbVotes(target());
            }
            world.pass(seconds, watching(), false);
            for (var operator : watching()) {
                List.copyOf(world.server.fences.keySet()).forEach(operator::fence);
                List.copyOf(world.server.groups.keySet()).stream()
                        .filter(g -> operator.queue.isDue(g) || operator.isReconciling(g))
                        .forEach(g -> work(operator, g));
            }
        }
        depth = 0;
    }

    private static void work(SimulatedOperator operator, String group) {
        for (var left = 20; left > 0 && operator.advance(group); left--) {
            // One step after the other.
        }
    }

    private void startAnew(int i) {
        operators[i].killed = true;
        operators[i] = started(operators[i].name);
    }

    private void operator() {
        if (world.agents.installed() && random.nextInt(12) == 0) {
            world.agents.beginRemoval();
            IntStream.range(0, operators.length).forEach(this::startAnew);
            return;
        }
        var i = random.nextInt(operators.length);
        var name = operators[i].name;
        switch (random.nextInt(5)) {
            case 0 -> {
                startAnew(i);
                world.tell(() -> "operator " + name + " is killed and starts anew");
            }
            case 1 -> {
                var off = cutOff.remove(name) || !cutOff.add(name);
                world.tell(() -> "operator " + name + (off ? " reaches" : " is cut off from") + " the API server");
            }
            case 2 -> {
                var kinds = List.of(SimulatedInformers.Kind.values());
                var kind = kinds.get(random.nextInt(kinds.size()));
                operators[i].informers.stall(kind);
                world.tell(() -> "operator " + name + " is not told of " + kind + " for a while");
            }
            default -> {
                var off = stalled.remove(name) || !stalled.add(name);
                world.tell(() -> "operator " + name + (off ? " goes on" : " stalls"));
            }
        }
    }
}
