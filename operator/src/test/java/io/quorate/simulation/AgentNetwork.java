package io.quorate.simulation;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** The UDP network between the agents. It delays, duplicates and drops packets, and observes partitions. */
final class AgentNetwork {

    /** Real agents reject older packets as replays. */
    private static final int MAX_DELAY_MILLIS = 4000;

    /** A packet, represented by its effect on the receiving agent. */
    interface Packet {
        void deliverTo(SimulatedAgent agent);
    }

    private record DelayedPacket(long at, Machine from, InetSocketAddress to, Packet packet) {}

    /** Whether every packet arrives at once, unless there is a partition. */
    boolean reliable;
    private final World world;
    private final Random random;
    private final List<DelayedPacket> inFlight = new ArrayList<>();
    private long lastRequestId;

    AgentNetwork(World world) {
        this.world = world;
        random = world.random;
    }

    long millis() { return world.millis; }

    void note(Fault fault) { world.occurred.add(fault); }

    /** An ID that no earlier vote request had. */
    long nextRequestId() { return ++lastRequestId; }

    void send(Machine from, InetSocketAddress to, Packet packet) {
        var roll = reliable || from.address.equals(to) ? 0 : random.nextInt(100);
        if (roll < 90) {
            arrive(from, to, packet);
        }
        if (roll >= 85 && roll < 95) {
            inFlight.add(new DelayedPacket(world.millis + random.nextInt(MAX_DELAY_MILLIS), from, to, packet));
        }
    }

    void deliver() {
        for (var delayed : inFlight.stream().filter(l -> l.at() <= world.millis).toList()) {
            inFlight.remove(delayed);
            arrive(delayed.from(), delayed.to(), delayed.packet());
        }
    }

    private void arrive(Machine from, InetSocketAddress to, Packet packet) {
        world.everywhere().filter(m -> m.address.equals(to)).filter(m -> m == from || from.sends && m.hears)
                .filter(Machine::hasAgent).findFirst().ifPresent(m -> packet.deliverTo(m.agent));
    }
}
