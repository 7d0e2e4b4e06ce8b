package io.quorate.agent.pods;

import io.quorate.agent.csi.StartGate;
import io.quorate.agent.freeze.Cgroup;
import io.quorate.agent.freeze.ContainerExits;
import io.quorate.agent.freeze.PermitStore;
import io.quorate.agent.freeze.PodFreezer;
import io.quorate.agent.host.Host;
import io.quorate.agent.vote.VotingService;
import io.quorate.agent.watchdog.VolumeWatches;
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
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Issues and renews the permits of the pods on this node, so that a pod starts and runs only while its group may run here. */
public final class PodSupervisor implements StartGate {

    private static final Logger LOG = LoggerFactory.getLogger(PodSupervisor.class);
    /** Shorter than the two minutes after which the kubelet cancels a CSI call. */
    private static final Duration ADMISSION_TIMEOUT = Duration.ofSeconds(100);
    private static final Duration ADMISSION_POLL_INTERVAL = Duration.ofMillis(100);
    /** The kubelet creates a pod's cgroup before it waits for the volumes, so a cgroup that is missing this long is a fault. */
    private static final Duration MISSING_CGROUP_THRESHOLD = Duration.ofSeconds(10);
    /** How long a missing cgroup is reported. Afterwards the operator may try another pod on this node. */
    private static final Duration MISSING_CGROUP_REPORT_WINDOW = Duration.ofMinutes(10);
    /** Stands for the group of a pod whose permit is unreadable. */
    private static final String UNKNOWN_GROUP = "";

    private final VotingService voting;
    private final PermitStore permits;
    private final ReleasedPodStore releasedPods;
    private final VolumeWatches watches;
    private final PodFreezer freezer;
    private final ContainerExits exits;
    /** The permits as last read from the store, by pod UID. */
    private volatile Map<String, Optional<Permit>> lastRead = Map.of();
    /** The same permits with the renewals that were written since. */
    private Map<String, Optional<Permit>> renewed = Map.of();
    /** See {@link #expectRestarts}. */
    private final Set<String> unrequested = ConcurrentHashMap.newKeySet();
    private final Path cgroupRoot;
    private final String bootId;
    private final Supplier<Duration> uptime;
    /** The uptime at which a permitted pod last could not start because it had no cgroup. */
    private volatile Optional<Duration> cgroupMissingAt = Optional.empty();

    public PodSupervisor(VotingService voting, PermitStore permits, ReleasedPodStore releasedPods, Host host) {
        this(voting, permits, releasedPods, VolumeWatches.NONE, host);
    }

    public PodSupervisor(VotingService voting, PermitStore permits, ReleasedPodStore releasedPods,
            VolumeWatches watches, Host host) {
        this.watches = watches;
        this.voting = voting;
        this.permits = permits;
        this.releasedPods = releasedPods;
        cgroupRoot = host.cgroupRoot();
        bootId = host.bootId();
        uptime = host.uptime();
        freezer = new PodFreezer(permits, host, LOG::warn, LOG::error);
        exits = new ContainerExits(host);
    }

    /** Renews the permits and watches, releases the leases of groups that have left, and freezes or thaws cgroups. Runs twice a second. */
    public void reconcile() {
        try {
            lastRead = permits.readAll();
            renewed = new TreeMap<>(lastRead);
            renewed.replaceAll(this::renew);
            watches.renew();
            releaseUnusedLeases(lastRead);
        } catch (IOException | RuntimeException e) {
            LOG.error("Cannot renew the permits; enforcing the permits that were read last: {}", e.toString());
        } finally {
            freezer.reconcile(renewed);
        }
    }

    /** Returns whether any pod on this node depends on permit renewals. An unreadable permit counts as expiring. */
    public boolean hasExpiringPermits() throws IOException {
        return permits.readAll().values().stream().anyMatch(p -> p.map(Permit::hasExpiry).orElse(true));
    }

    /** Returns the UIDs of the groups that have a process on this node, frozen or not, under an expiring permit. */
    public Set<String> runningGroups() throws IOException {
        var expiring = permits.readAll();
        expiring.values().removeIf(p -> p.filter(Permit::hasExpiry).isEmpty());
        var groupUids = new HashSet<String>();
        for (var pod : Cgroup.find(cgroupRoot, expiring.keySet()).entrySet()) {
            try {
                if (pod.getValue().isPopulated()) {
                    expiring.get(pod.getKey()).map(Permit::groupUid).ifPresent(groupUids::add);
                }
            } catch (IOException _) {
                // The pod has just terminated, and the kubelet has deleted its cgroup.
            }
        }
        return groupUids;
    }

    /** Expires all expiring permits and freezes their cgroups. Called when no process will be left to renew or enforce them. */
    public void freezeAll() throws IOException {
        for (var pod : permits.readAll().entrySet()) {
            var permit = pod.getValue().filter(Permit::hasExpiry);
            if (permit.isPresent()) {
                permits.renew(pod.getKey(), permit.get().asExpired());
            }
        }
        freezer.reconcile(permits.readAll());
    }

    /** Notes the assigned pods without a permit, which a reboot leaves behind. Call this before the kubelet can request a volume. */
    public void expectRestarts() {
        try {
            var permitted = permits.readAll().keySet();
            voting.assignments().stream().flatMap(a -> a.pods().stream()).filter(uid -> !permitted.contains(uid))
                    .forEach(unrequested::add);
        } catch (IOException e) {
            LOG.warn("Cannot read the permits; pods may wait longer for their restart: {}", e.toString());
        }
    }

    /** Returns those of the assignment's pods whose restart is expected, and whose volume the kubelet has not requested yet. */
    public Set<String> unrequestedPods(Assignment assignment) {
        return assignment.pods().stream().filter(unrequested::contains).collect(Collectors.toSet());
    }

    /** Returns the IDs of the exited containers of the assignment's pods. Only one thread may call this. */
    public Set<String> exitedContainers(Assignment assignment) {
        exits.refresh(lastRead.keySet());
        return assignment.pods().stream().flatMap(uid -> exits.of(uid).stream()).collect(Collectors.toSet());
    }

    /** See {@link PodFreezer#thaws}. */
    public Optional<Integer> thaws(String groupUid) {
        return freezer.thaws(groupUid);
    }

    /** An admitted pod whose permit is not revoked. Its cgroup may be frozen. */
    public record StartedPod(String uid, Permit permit) {}

    /** Returns the started pods by group UID, as of the last {@link #reconcile}. */
    public Map<String, List<StartedPod>> startedPods() {
        var byGroup = new HashMap<String, List<StartedPod>>();
        lastRead.forEach((uid, permit) -> permit.filter(p -> !p.revoked()).ifPresent(
                p -> byGroup.computeIfAbsent(p.groupUid(), _ -> new ArrayList<>()).add(new StartedPod(uid, p))));
        return byGroup;
    }

    /**
     * Returns the UIDs of the assignment's pods whose permits are revoked, as of the last {@link #reconcile}. A group can adopt such a
     * pod from a deleted group, and must then replace it.
     */
    public Set<String> revokedPods(Assignment assignment) {
        var current = lastRead;
        return assignment.pods().stream()
                .filter(uid -> current.getOrDefault(uid, Optional.empty()).filter(Permit::revoked).isPresent())
                .collect(Collectors.toSet());
    }

    /**
     * Settles the permits of a group that no longer concerns this node. If the group was deleted, a pod with a valid permit is released
     * and keeps running. Every other permit is revoked: a frozen pod may have been replaced before its group was deleted.
     *
     * @param deleted true if the group was deleted, false if it continues without this node
     */
    public void removeGroup(String groupUid, boolean deleted) throws IOException {
        watches.removeGroup(groupUid, deleted);
        for (var pod : permits.readAll().entrySet()) {
            var permit = pod.getValue().filter(p -> p.groupUid().equals(groupUid) && !p.revoked());
            if (permit.isPresent()) {
                var keepsRunning = deleted && permit.get().isValid(bootId, uptime.get());
                permits.renew(pod.getKey(), keepsRunning ? permit.get().asReleased() : permit.get().asRevoked());
                if (keepsRunning) {
                    releasedPods.add(pod.getKey(), permit.get().epoch());
                }
            }
        }
    }

    /** Writes the pod's next permit if it has changed, and returns the permit that is now in the store. */
    private Optional<Permit> renew(String podUid, Optional<Permit> permit) {
        var next = permit.or(() -> placeholderPermit(podUid)).flatMap(p -> nextPermit(podUid, p));
        try {
            if (next.isPresent() && !next.equals(permit)) {
                permits.renew(podUid, next.get());
                return next;
            }
        } catch (IOException e) {
            LOG.error("Cannot renew the permit of pod {}; its current permit applies until it expires: {}", podUid,
                    e.toString());
        }
        return permit;
    }

    /** An expired permit from which an assigned pod's unreadable permit is recreated. The epoch is unknown, so it is 0. */
    private Optional<Permit> placeholderPermit(String podUid) {
        return assignmentOf(podUid).map(a -> new Permit(a.groupUid(), 0, bootId, Duration.ZERO, false));
    }

    private Optional<Assignment> assignmentOf(String podUid) {
        return voting.assignments().stream().filter(a -> a.pods().contains(podUid)).findFirst();
    }

    /** Empty if the current permit stays as it is. */
    private Optional<Permit> nextPermit(String podUid, Permit permit) {
        return Assignment.superseded(permit, voting.leaseHolder(permit.groupUid()), uptime.get())
                .or(() -> voting.assignment(permit.groupUid())
                        .flatMap(a -> a.nextPermit(podUid, permit, groupPermit(a), uptime.get())));
    }

    /** Returns the permit that the group's pods get now, or empty if the group is not assigned to run on this node. */
    private Optional<Permit> groupPermit(Assignment assignment) {
        return assignment.permit(bootId, voting.leaseHolder(assignment.groupUid()),
                voting.hasPermanentLease(assignment.groupUid()));
    }

    /** Releases the lease of each group that is no longer assigned to run here and has no pod or watch left on this node. */
    private void releaseUnusedLeases(Map<String, Optional<Permit>> podPermits) throws IOException {
        var groupsWithPods = new HashSet<>(watches.groups());
        podPermits.values().forEach(p -> groupsWithPods.add(p.map(Permit::groupUid).orElse(UNKNOWN_GROUP)));
        for (var assignment : voting.assignments()) {
            var unassigned = assignment.config().isEmpty() && assignment.pods().isEmpty();
            // A pod whose permit is unreadable may belong to any group.
            if (unassigned && !groupsWithPods.contains(assignment.groupUid())
                    && !groupsWithPods.contains(UNKNOWN_GROUP)) {
                voting.releaseLease(assignment.groupUid(), assignment.epoch());
            }
        }
    }

    @Override
    public OptionalLong awaitAdmission(String podUid, BooleanSupplier keepWaiting) throws InterruptedException {
        unrequested.remove(podUid);
        var deadline = uptime.get().plus(ADMISSION_TIMEOUT);
        var permittedSince = uptime.get();
        var loggedCondition = "";
        while (uptime.get().compareTo(deadline) < 0) {
            var epoch = tryAdmit(podUid);
            if (epoch.isPresent()) {
                cgroupMissingAt = Optional.empty();
                return epoch;
            }
            if (!keepWaiting.getAsBoolean()) {
                break;
            }
            var now = uptime.get();
            var permitted = validPermit(podUid).isPresent();
            permittedSince = permitted ? permittedSince : now;
            if (now.minus(permittedSince).compareTo(MISSING_CGROUP_THRESHOLD) >= 0) {
                cgroupMissingAt = Optional.of(now);
            }
            var condition = permitted
                    ? "the kubelet has created its cgroup under " + cgroupRoot
                    : "its group is permitted to run on this node";
            if (!condition.equals(loggedCondition)) {
                LOG.info("Pod {} cannot start until {}", podUid, condition);
                loggedCondition = condition;
            }
            // Blocking is intended: each CSI call has its own virtual thread.
            Thread.sleep(ADMISSION_POLL_INTERVAL);
        }
        return OptionalLong.empty();
    }

    @Override
    public Optional<String> problem() {
        return cgroupMissingAt.filter(t -> uptime.get().minus(t).compareTo(MISSING_CGROUP_REPORT_WINDOW) < 0).map(
                _ -> "pods on the node have no cgroup that the agent could freeze; set cgroupsPerQOS: true for its kubelet")
                .or(permits::problem);
    }

    private Optional<Permit> validPermit(String podUid) {
        var assignment = assignmentOf(podUid);
        return (assignment.isPresent() ? assignment.flatMap(this::groupPermit) : releasedPods.permit(podUid, bootId))
                .filter(p -> p.isValid(bootId, uptime.get()));
    }

    /**
     * Admits the pod if it can be self-fenced from its first instruction: its cgroup must exist, and its permit must be in the store.
     *
     * @return the pod's epoch, or empty if the pod may not start now
     */
    OptionalLong tryAdmit(String podUid) {
        try {
            var permit = validPermit(podUid);
            if (permit.isPresent() && !Cgroup.find(cgroupRoot, Set.of(podUid)).isEmpty()) {
                permits.put(podUid, permit.get());
                return OptionalLong.of(permit.get().epoch());
            }
        } catch (IOException e) {
            LOG.error(
                    "Cannot find the cgroup or write the permit of pod {}; the pod does not start until a retry succeeds: {}",
                    podUid, e.toString());
        }
        return OptionalLong.empty();
    }

    @Override
    public void podTerminated(String podUid) throws IOException {
        permits.remove(podUid);
        releasedPods.remove(podUid);
    }
}
