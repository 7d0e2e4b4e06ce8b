package io.quorate.simulation;

import io.quorate.wire.Permit;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A machine and what really runs on it. */
final class Machine {

    /** A container; it may run from the moment on that its kubelet starts it, until it has really ended. */
    static final class Container {
        final String pod;
        final String uid;
        final String group;
        final String resource;
        /** Whether it waits for its node's agent before it starts. */
        final boolean waits;
        /** By which the agent has let it start; null if it has not. */
        Permit permit;
        boolean stopping;

        /** Its start and its stop take long. */
        final boolean slow;

        Container(String pod, String uid, String group, String resource, boolean slow, boolean waits) {
            this.slow = slow;
            this.waits = waits;
            this.pod = pod;
            this.uid = uid;
            this.group = group;
            this.resource = resource;
        }
    }

    final String node;
    final String systemUuid;
    boolean powered = true;
    /** The kubelet hangs, the containers run on. */
    boolean hung;
    boolean reachable = true;
    /** Another machine has its node's name by now; it runs on, cut off for ever. */
    boolean replaced;
    /** The kubelet says of itself that it is not ready. */
    boolean unwell;
    /** All of it stands still, as when a hypervisor pauses it. */
    boolean frozen;
    /** What its agent sends gets as far as the others. */
    boolean sends = true;
    /** What other agents send gets here. */
    boolean hears = true;
    /** A disturbance between them passes by itself then. */
    long apartUntil = Long.MAX_VALUE;
    /** Null while it is away. */
    SimulatedAgent agent;
    /** When it will be there again. */
    long agentFrom;
    AgentDisk disk;
    /** Whether its agent is of 0.2.0, which drops the key {@code watchdog} of a voting config. */
    boolean dropsWatchdogKey;
    /** Empty without a watchdog. The guard then only freezes, and never fails. */
    Optional<SimulatedGuard> guard = Optional.empty();
    final NodeVolumes volumes = new NodeVolumes();
    /** When a reboot that is under way ends. */
    long bootsAt = Long.MAX_VALUE;
    /** Where its agent listens. */
    final InetSocketAddress address;
    /** A fence of this boot has succeeded, and it runs on. */
    boolean fencedInVain;
    /** No room for another pod. */
    boolean full;
    int boot = 1;
    /** Its wall clock is that much off, and goes wrong; nobody may compare it with another. */
    long clockOffset;
    private final int drift;
    Pace pace;
    long renewedAt = -3_600_000;
    /** When its Node object first spoke of it. */
    long registeredAt = Long.MAX_VALUE;
    /** The boot in which it renewed its Lease last. */
    int renewedBoot;
    final Map<String, Container> containers = new LinkedHashMap<>();
    /** Pods that its kubelet has seen, and will start: whatever becomes of them, unless it hears of that in time. */
    final Map<String, Container> awaited = new LinkedHashMap<>();
    /** Pods of whose end its kubelet has told, in this boot. */
    final Set<String> told = new HashSet<>();

    /**
     * How fast it is.
     *
     * @param rate seconds that its clock since the boot counts in a true one
     * @param late for how long something may run on that is to be halted
     */
    record Pace(double rate, Duration late) {}

    /** @param drift milliseconds that its clock gains in a thousand seconds */
    Machine(String node, String systemUuid, InetSocketAddress address, long clockOffset, int drift, Pace pace) {
        this.address = address;
        this.pace = pace;
        this.node = node;
        this.systemUuid = systemUuid;
        this.clockOffset = clockOffset;
        this.drift = drift;
    }

    /** Whether it runs the pod, or is about to. */
    boolean has(String uid) {
        return containers.containsKey(uid) || awaited.containsKey(uid);
    }

    boolean works() { return powered && !hung && !frozen; }

    boolean hasAgent() { return agent != null && powered && !frozen; }

    /** The clock that agent and guard go by. */
    Duration uptime(long millis) {
        return Duration.ofMillis((long) (millis * pace.rate()));
    }

    /** Whether a container stands still, as its group may not run here. */
    boolean halts(Container container, long millis) {
        var canFreeze = agent != null || guard.map(SimulatedGuard::isRunning).orElse(true);
        return container.permit != null && (canFreeze || container.permit.revoked())
                && !container.permit.isValid(bootId(), uptime(millis).minus(pace.late()));
    }

    /** What really runs. */
    Stream<Container> running(long millis) {
        return containers.values().stream().filter(c -> !halts(c, millis));
    }

    /** What its agent has let start. */
    Stream<Container> permitted() {
        return containers.values().stream().filter(c -> c.permit != null);
    }

    boolean talks() { return works() && reachable && !replaced; }

    /** By its own clock. */
    Instant now(long millis) {
        return World.START.plusMillis(millis + clockOffset + millis * drift / 1_000_000);
    }

    String bootId() { return systemUuid + "/boot-" + boot; }

    /** All that runs ends with the power; what comes back is another boot. */
    void power(boolean on) {
        if (powered != on) {
            powered = on;
            hung = false;
            frozen = false;
            agent = null;
            fencedInVain = false;
            containers.clear();
            awaited.clear();
            told.clear();
            volumes.losePower();
            guard.ifPresent(SimulatedGuard::losePower);
            bootsAt = Long.MAX_VALUE;
            boot += on ? 1 : 0;
        }
    }

    void reboot(long backAt) {
        power(false);
        bootsAt = backAt;
    }

    String words() {
        return node + (powered ? "" : " off") + (hung ? " hangs" : "") + (frozen ? " stands still" : "")
                + (sends && hears ? "" : " apart") + (reachable ? "" : " cut off")
                + (replaced ? " replaced" : "") + (unwell ? " not ready" : "") + (full ? " full" : "")
                + (containers.isEmpty()
                        ? ""
                        : " runs " + containers.values().stream().map(c -> c.uid + (c.stopping ? " (stopping)" : ""))
                                .toList());
    }
}
