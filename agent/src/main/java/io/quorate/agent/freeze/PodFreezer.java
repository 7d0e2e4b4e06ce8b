package io.quorate.agent.freeze;

import io.quorate.agent.host.Host;
import io.quorate.wire.Permit;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Enforces permits with the cgroup freezer: freezes the cgroup of a pod without a valid permit, and kills the pod's processes if the
 * permit is revoked. The guard and the agent each have an instance, but only the agent thaws. A failure for one pod does not affect the
 * others. Not thread-safe.
 */
public final class PodFreezer {

    /** While all cached permits are valid, the permit files and the freezer states are read only this often. */
    private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(1);

    private final PermitStore store;
    private final Path cgroupRoot;
    private final String bootId;
    private final Supplier<Duration> uptime;
    private final Consumer<String> warnings;
    private final Consumer<String> errors;
    /** By pod UID. */
    private final Map<String, Cgroup> cgroups = new HashMap<>();
    /** The pods that this instance has frozen, so that each freeze is logged once. */
    private final Set<String> frozenPods = new HashSet<>();
    /** How often this instance has thawed a pod, by group UID. */
    private final Map<String, Integer> thaws = new ConcurrentHashMap<>();
    /** The permits as last read, by pod UID. */
    private Map<String, Optional<Permit>> permits = Map.of();
    private Duration lastRefresh = Duration.ZERO;

    /**
     * @param warnings receives a message when a cgroup is frozen or thawed
     * @param errors receives a message for each failure
     */
    public PodFreezer(PermitStore store, Host host, Consumer<String> warnings, Consumer<String> errors) {
        this.store = store;
        cgroupRoot = host.cgroupRoot();
        bootId = host.bootId();
        uptime = host.uptime();
        this.warnings = warnings;
        this.errors = errors;
    }

    /** Freezes the cgroup of each pod without a valid permit, and kills the pods whose permits are revoked. Never thaws a pod's cgroup. */
    public void freezeExpired() {
        if (canSkipCheck()) {
            return;
        }
        try {
            permits = store.readAll();
        } catch (IOException | RuntimeException e) {
            errors.accept("Cannot list the permit directory; enforcing the permits that were read last: " + e);
        }
        forEachCgroup(this::enforce);
    }

    /** Returns whether this instance keeps any process frozen. A cgroup that cannot be read has been deleted. */
    public boolean hasFrozenProcesses() {
        for (var podUid : frozenPods) {
            try {
                var cgroup = cgroups.get(podUid);
                if (cgroup != null && cgroup.isPopulated()) {
                    return true;
                }
            } catch (IOException _) {
                // Check the other pods.
            }
        }
        return false;
    }

    /** Returns whether the cached permits are recent and all valid. */
    private boolean canSkipCheck() {
        try {
            var now = uptime.get();
            return !startRefreshIfDue(now)
                    && permits.values().stream()
                            .allMatch(p -> p.filter(permit -> permit.isValid(bootId, now)).isPresent());
        } catch (RuntimeException _) {
            return false;
        }
    }

    private boolean startRefreshIfDue() {
        try {
            return startRefreshIfDue(uptime.get());
        } catch (RuntimeException _) {
            return true;
        }
    }

    /** Returns true at most once per refresh interval. */
    private boolean startRefreshIfDue(Duration now) {
        if (now.minus(lastRefresh).compareTo(REFRESH_INTERVAL) < 0) {
            return false;
        }
        lastRefresh = now;
        return true;
    }

    /**
     * Does what {@link #freezeExpired} does, and also thaws the cgroup of each pod whose permit is valid again.
     *
     * @param current all permits, as the caller has just read or written them
     */
    public void reconcile(Map<String, Optional<Permit>> current) {
        permits = current;
        // Check all cgroups periodically: the guard may have frozen one based on a permit that has since been renewed.
        var checkAll = startRefreshIfDue();
        forEachCgroup((podUid, cgroup) -> {
            if ((checkAll || frozenPods.contains(podUid)) && hasValidPermit(podUid) && cgroup.isFreezeRequested()) {
                cgroup.thaw();
                permits.get(podUid).ifPresent(permit -> thaws.merge(permit.groupUid(), 1, Integer::sum));
                warnings.accept("Thawed the cgroup of pod " + podUid + " because its permit is valid again");
            }
            // Check again after a thaw: this process may have been paused between the check above and the thaw.
            enforce(podUid, cgroup);
        });
    }

    /** Returns how often a frozen pod of the group has resumed, or empty if none has. Any thread may call this. */
    public Optional<Integer> thaws(String groupUid) {
        return Optional.ofNullable(thaws.get(groupUid));
    }

    private void enforce(String podUid, Cgroup cgroup) throws IOException {
        if (hasValidPermit(podUid)) {
            if (frozenPods.contains(podUid)) {
                // The guard does this too, because after a rollback the agent of 0.1.0 thaws only the pod's cgroup.
                cgroup.thawContainers();
                frozenPods.remove(podUid);
            }
            return;
        }
        // Freeze the cgroup on every check, because the container runtime may have thawed it.
        cgroup.freeze();
        var revoked = permits.get(podUid).filter(Permit::revoked).isPresent();
        if (frozenPods.add(podUid)) {
            warnings.accept("Froze the cgroup of pod " + podUid + (revoked
                    ? " because its permit is revoked; killing its processes, as its group may be running on another node"
                    : " because it has no valid permit; it resumes if its group regains a majority of votes on this node"));
        }
        if (revoked && cgroup.isFrozen()) {
            cgroup.kill();
        }
    }

    /** Fails safe: no permit is valid while the clock cannot be read. */
    private boolean hasValidPermit(String podUid) {
        try {
            return permits.get(podUid).filter(p -> p.isValid(bootId, uptime.get())).isPresent();
        } catch (RuntimeException e) {
            errors.accept("Cannot read /proc/uptime; treating the permit of pod " + podUid + " as expired: " + e);
            return false;
        }
    }

    private interface CgroupAction {
        void apply(String podUid, Cgroup cgroup) throws IOException;
    }

    /** Handles the cached cgroups first, so that searching for the others does not delay a freeze. */
    private void forEachCgroup(CgroupAction action) {
        cgroups.keySet().retainAll(permits.keySet());
        frozenPods.retainAll(permits.keySet());
        var missing = new HashSet<>(permits.keySet());
        missing.removeAll(cgroups.keySet());
        Map.copyOf(cgroups).forEach((podUid, cgroup) -> tryApply(action, podUid, cgroup));
        if (!missing.isEmpty()) {
            try {
                var found = Cgroup.find(cgroupRoot, missing);
                cgroups.putAll(found);
                found.forEach((podUid, cgroup) -> tryApply(action, podUid, cgroup));
            } catch (IOException | RuntimeException e) {
                errors.accept("Cannot search " + cgroupRoot + " for the cgroups of pods " + missing
                        + "; retrying in the next check: " + e);
            }
        }
    }

    private void tryApply(CgroupAction action, String podUid, Cgroup cgroup) {
        try {
            action.apply(podUid, cgroup);
        } catch (NoSuchFileException _) {
            // The kubelet has deleted the cgroup.
            cgroups.remove(podUid);
        } catch (IOException | RuntimeException e) {
            cgroups.remove(podUid);
            errors.accept(
                    "Cannot freeze, thaw or kill the cgroup of pod " + podUid + "; retrying in the next check: " + e);
        }
    }
}
