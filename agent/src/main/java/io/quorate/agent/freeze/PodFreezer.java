package io.quorate.agent.freeze;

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
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Halts the processes of each pod whose permit has run out. The guard does so ten times a second, whatever becomes of the
 * agent; the agent does so too, and has them go on once they may. Whatever fails for one pod, the others are looked after.
 */
public final class PodFreezer {

    /** While all may run, they are looked at so often. */
    private static final Duration REST = Duration.ofSeconds(1);

    private final PermitStore permits;
    private final Path root;
    private final String boot;
    private final Supplier<Duration> uptime;
    private final Consumer<String> says;
    private final Map<String, Cgroup> groups = new HashMap<>();
    /** What was told of already. */
    private final Set<String> halted = new HashSet<>();
    /** As they were last. */
    private Map<String, Optional<Permit>> known = Map.of();
    private Duration looked = Duration.ZERO;

    /**
     * @param root where the control groups are mounted
     * @param uptime of this machine, which is in its boot {@code boot}
     * @param says is told of what is halted, of what goes on, and of what fails
     */
    public PodFreezer(PermitStore permits, Path root, String boot, Supplier<Duration> uptime, Consumer<String> says) {
        this.permits = permits;
        this.root = root;
        this.boot = boot;
        this.uptime = uptime;
        this.says = says;
    }

    /** What may not run is halted, and ended if it never may again. */
    public void freezeExpired() {
        if (allMayRun()) {
            return;
        }
        try {
            known = permits.readAll();
        } catch (IOException | RuntimeException e) {
            says.accept("permits: " + e + "; the last ones count");
        }
        each(this::hold);
    }

    /** By permits that were read a moment ago. */
    private boolean allMayRun() {
        try {
            var now = uptime.get();
            return !due(now)
                    && known.values().stream().allMatch(p -> p.filter(permit -> permit.isValid(boot, now)).isPresent());
        } catch (RuntimeException _) {
            return false;
        }
    }

    private boolean due() {
        try {
            return due(uptime.get());
        } catch (RuntimeException _) {
            return true;
        }
    }

    private boolean due(Duration now) {
        if (now.minus(looked).compareTo(REST) < 0) {
            return false;
        }
        looked = now;
        return true;
    }

    /**
     * The same, and what may run goes on.
     *
     * @param now all permits, as the caller has just read or written them
     */
    public void reconcile(Map<String, Optional<Permit>> now) {
        known = now;
        // The guard may have halted one by a permit that it had read before.
        var all = due();
        each((pod, group) -> {
            if ((all || halted.contains(pod)) && holds(pod) && group.isFreezeRequested()) {
                group.thaw();
                says.accept("pod " + pod + " goes on");
            }
            // Also what has just been thawed: this process may have been held up in between.
            hold(pod, group);
        });
    }

    private void hold(String pod, Cgroup group) throws IOException {
        if (holds(pod)) {
            halted.remove(pod);
            return;
        }
        // Each time anew: a container runtime may have thawed it.
        group.freeze();
        var over = known.get(pod).filter(Permit::revoked).isPresent();
        if (halted.add(pod)) {
            says.accept("pod " + pod + (over
                    ? " is ended: its group may run elsewhere by now"
                    : " is halted: its group has no votes to run here"));
        }
        if (over && group.isFrozen()) {
            group.kill();
        }
    }

    /** While the time is not known, nothing may run. */
    private boolean holds(String pod) {
        try {
            return known.get(pod).filter(p -> p.isValid(boot, uptime.get())).isPresent();
        } catch (RuntimeException e) {
            says.accept("how late is it? " + e);
            return false;
        }
    }

    private interface Deed {
        void to(String pod, Cgroup group) throws IOException;
    }

    private void each(Deed deed) {
        groups.keySet().retainAll(known.keySet());
        halted.retainAll(known.keySet());
        var missing = new HashSet<>(known.keySet());
        missing.removeAll(groups.keySet());
        Map.copyOf(groups).forEach((pod, group) -> to(deed, pod, group));
        if (!missing.isEmpty()) {
            try {
                var found = Cgroup.find(root, missing);
                groups.putAll(found);
                found.forEach((pod, group) -> to(deed, pod, group));
            } catch (IOException | RuntimeException e) {
                says.accept("control groups of pods " + missing + ": " + e);
            }
        }
    }

    private void to(Deed deed, String pod, Cgroup group) {
        try {
            deed.to(pod, group);
        } catch (NoSuchFileException _) {
            groups.remove(pod);
        } catch (IOException | RuntimeException e) {
            groups.remove(pod);
            says.accept("pod " + pod + ": " + e);
        }
    }
}
