package io.quorate.agent.pods;

import io.quorate.agent.csi.StartGate;
import io.quorate.agent.freeze.Cgroup;
import io.quorate.agent.freeze.PermitStore;
import io.quorate.agent.freeze.PodFreezer;
import io.quorate.agent.vote.VotingService;
import io.quorate.wire.Assignment;
import io.quorate.wire.Permit;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The pods of groups on this node: each starts, and goes on, only as long as its group may run here. */
public final class PodSupervisor implements StartGate {

    private static final Logger LOG = LoggerFactory.getLogger(PodSupervisor.class);
    /** A kubelet waits for two minutes. */
    private static final Duration PATIENCE = Duration.ofSeconds(100);
    private static final Duration LOOK = Duration.ofMillis(100);
    /** A kubelet makes a pod's control group before it asks for its volumes. */
    private static final Duration WITHOUT_GROUP = Duration.ofSeconds(10);
    /** After that another pod may try. */
    private static final Duration TROUBLE = Duration.ofMinutes(10);

    private final VotingService agent;
    private final PermitStore permits;
    private final ReleasedPodStore released;
    private final PodFreezer brake;
    /** As they were read last. */
    private volatile Map<String, Optional<Permit>> known = Map.of();
    /** As they stand since then, with what was renewed. */
    private Map<String, Optional<Permit>> standing = Map.of();
    private final Path controlGroups;
    private final String boot;
    private final Supplier<Duration> uptime;
    /** When a pod that might have started still had no control group. */
    private volatile Optional<Duration> withoutGroup = Optional.empty();

    /**
     * @param controlGroups where they are mounted
     * @param boot of this machine, which {@code uptime} counts from
     */
    public PodSupervisor(VotingService agent, PermitStore permits, ReleasedPodStore released, Path controlGroups,
            String boot,
            Supplier<Duration> uptime) {
        this.agent = agent;
        this.permits = permits;
        this.released = released;
        this.controlGroups = controlGroups;
        this.boot = boot;
        this.uptime = uptime;
        brake = new PodFreezer(permits, controlGroups, boot, uptime, LOG::warn);
    }

    /** Twice a second; the guard looks more often. */
    public void reconcile() {
        try {
            known = permits.readAll();
            standing = new TreeMap<>(known);
            standing.replaceAll(this::renewed);
            leave(known);
        } catch (IOException | RuntimeException e) {
            LOG.error("permits: {}; the last ones count", e.toString());
        } finally {
            brake.reconcile(standing);
        }
    }

    /** Whether anything here lives by votes. */
    public boolean hasExpiringPermits() throws IOException {
        return permits.readAll().values().stream().anyMatch(p -> p.map(Permit::hasExpiry).orElse(true));
    }

    /** Groups of which a process is here that lives by votes, halted or not. */
    public Set<String> runningGroups() throws IOException {
        var here = permits.readAll();
        here.values().removeIf(p -> p.filter(Permit::hasExpiry).isEmpty());
        var groups = new HashSet<String>();
        for (var pod : Cgroup.find(controlGroups, here.keySet()).entrySet()) {
            try {
                if (pod.getValue().isPopulated()) {
                    here.get(pod.getKey()).map(Permit::groupUid).ifPresent(groups::add);
                }
            } catch (IOException _) {
                // It has ended just now, and its control group went with it.
            }
        }
        return groups;
    }

    /** What lives by votes is halted, as nobody is left who would renew its permits. */
    public void freezeAll() throws IOException {
        for (var started : permits.readAll().entrySet()) {
            var permit = started.getValue().filter(Permit::hasExpiry);
            if (permit.isPresent()) {
                permits.renew(started.getKey(), permit.get().asExpired());
            }
        }
        brake.reconcile(permits.readAll());
    }

    /** A pod that was started, and may run again. */
    public record StartedPod(String uid, Permit permit) {}

    /** By group. */
    public Map<String, List<StartedPod>> startedPods() {
        var started = new HashMap<String, List<StartedPod>>();
        known.forEach((uid, permit) -> permit.filter(p -> !p.revoked()).ifPresent(
                p -> started.computeIfAbsent(p.groupUid(), _ -> new ArrayList<>()).add(new StartedPod(uid, p))));
        return started;
    }

    /**
     * A group does not exist any more, or goes on without this node. Of one that is gone, what runs is nobody's concern. But what is
     * halted may have been replaced before it went.
     */
    public void removeGroup(String group, boolean gone) throws IOException {
        for (var started : permits.readAll().entrySet()) {
            var permit = started.getValue().filter(p -> p.groupUid().equals(group) && !p.revoked());
            if (permit.isPresent()) {
                var goesOn = gone && permit.get().isValid(boot, uptime.get());
                permits.renew(started.getKey(), goesOn ? permit.get().asReleased() : permit.get().asRevoked());
                if (goesOn) {
                    released.add(started.getKey(), permit.get().epoch());
                }
            }
        }
    }

    private Optional<Permit> renewed(String pod, Optional<Permit> permit) {
        var next = permit.or(() -> lost(pod)).flatMap(p -> next(pod, p));
        try {
            if (next.isPresent() && !next.equals(permit)) {
                permits.renew(pod, next.get());
                return next;
            }
        } catch (IOException e) {
            LOG.error("pod {} keeps its permit, and no longer: {}", pod, e.toString());
        }
        return permit;
    }

    /** A file that can't be read is made anew for what may run here. Of which epoch it was, nobody knows. */
    private Optional<Permit> lost(String pod) {
        return duty(pod).map(d -> new Permit(d.groupUid(), 0, boot, Duration.ZERO, false));
    }

    private Optional<Assignment> duty(String pod) {
        return agent.assignments().stream().filter(d -> d.pods().contains(pod)).findFirst();
    }

    /** Empty if nothing new is known. */
    private Optional<Permit> next(String pod, Permit permit) {
        return agent.assignment(permit.groupUid()).flatMap(d -> d.nextPermit(pod, permit, permit(d), uptime.get()));
    }

    /** What the group's pods are permitted now; empty if it is not to run here at all. */
    private Optional<Permit> permit(Assignment duty) {
        return duty.permit(boot, agent.leaseHolder(duty.groupUid()), agent.hasPermanentLease(duty.groupUid()));
    }

    /** Of which nothing is here any more, and nothing is to come. */
    private void leave(Map<String, Optional<Permit>> started) {
        var here = new HashSet<String>();
        started.values().forEach(p -> here.add(p.map(Permit::groupUid).orElse("")));
        for (var duty : agent.assignments()) {
            var away = duty.config().isEmpty() && duty.pods().isEmpty();
            // Whose permit can't be read may be of any group.
            if (away && !here.contains(duty.groupUid()) && !here.contains("")) {
                agent.left(duty.groupUid(), duty.epoch());
            }
        }
    }

    @Override
    public OptionalLong awaitAdmission(String pod) throws InterruptedException {
        var latest = uptime.get().plus(PATIENCE);
        var barred = uptime.get();
        var told = "";
        while (uptime.get().compareTo(latest) < 0) {
            var epoch = tryAdmit(pod);
            if (epoch.isPresent()) {
                withoutGroup = Optional.empty();
                return epoch;
            }
            var now = uptime.get();
            var may = permitted(pod).isPresent();
            barred = may ? barred : now;
            if (now.minus(barred).compareTo(WITHOUT_GROUP) >= 0) {
                withoutGroup = Optional.of(now);
            }
            var what = may ? "it has a control group below " + controlGroups : "its group may run on this node";
            if (!what.equals(told)) {
                LOG.info("pod {} waits until {}", pod, what);
                told = what;
            }
            // Each call of a kubelet has a thread of its own, and is to wait.
            Thread.sleep(LOOK);
        }
        return OptionalLong.empty();
    }

    @Override
    public Optional<String> problem() {
        return withoutGroup.filter(t -> uptime.get().minus(t).compareTo(TROUBLE) < 0).map(
                _ -> "pods have no control groups there, and could not be halted: set cgroupsPerQOS: true for its kubelet")
                .or(permits::problem);
    }

    private Optional<Permit> permitted(String pod) {
        var duty = duty(pod);
        return (duty.isPresent() ? duty.flatMap(this::permit) : released.permit(pod, boot))
                .filter(p -> p.isValid(boot, uptime.get()));
    }

    /** Under which epoch a pod may start now. What starts before its control group is known could not be halted. */
    OptionalLong tryAdmit(String pod) {
        try {
            var permit = permitted(pod);
            if (permit.isPresent() && !Cgroup.find(controlGroups, Set.of(pod)).isEmpty()) {
                permits.put(pod, permit.get());
                return OptionalLong.of(permit.get().epoch());
            }
        } catch (IOException e) {
            LOG.error("pod {} does not start yet: {}", pod, e.toString());
        }
        return OptionalLong.empty();
    }

    @Override
    public void podTerminated(String pod) throws IOException {
        permits.remove(pod);
        released.remove(pod);
    }
}
