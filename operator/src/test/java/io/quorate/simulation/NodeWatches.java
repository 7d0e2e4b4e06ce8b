package io.quorate.simulation;

import io.quorate.core.state.NodeStorage;
import io.quorate.wire.Assignment;
import io.quorate.wire.Watch;
import io.quorate.wire.WatchRenewal;
import io.quorate.wire.WatchStatus;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The files that a node's agent and guard share until the next boot, and what {@code WatchSupervisor} does with them. */
final class NodeWatches {

    /** By pod UID. Only the agent writes these. */
    final Map<String, Watch> watches = new TreeMap<>();
    /** By pod UID. Only the guard writes these. */
    final Map<String, WatchStatus> statuses = new TreeMap<>();
    boolean deviceChecked;

    /** @param assignments by group UID */
    void renew(Map<String, Assignment> assignments, Function<Assignment, WatchRenewal> renewal) {
        for (var pod : Set.copyOf(watches.keySet())) {
            var unmounted = statuses.containsKey(pod) && statuses.get(pod).phase() == WatchStatus.Phase.UNMOUNTED;
            watches.compute(pod, (_, watch) -> {
                var assignment = assignments.get(watch.permit().groupUid());
                if (assignment != null) {
                    return renewal.apply(assignment).next(pod, watch, unmounted).orElse(null);
                }
                return unmounted ? null : watch;
            });
        }
        assignments.values().forEach(assignment -> assignment.pods()
                .forEach(pod -> renewal.apply(assignment).first(pod).ifPresent(w -> watches.putIfAbsent(pod, w))));
    }

    /** Returns the UIDs of the groups that have a watch. */
    Set<String> groups() {
        return watches.values().stream().map(watch -> watch.permit().groupUid())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** @param ends selects the watches that end at once. The others end with the unmount */
    void removeGroup(String group, Predicate<Watch> ends) {
        watches.values().removeIf(watch -> watch.permit().groupUid().equals(group) && ends.test(watch));
        watches.replaceAll((_, watch) -> watch.permit().groupUid().equals(group) ? watch.asStopped() : watch);
    }

    NodeStorage report() {
        var pods = new HashMap<String, NodeStorage.Pod>();
        statuses.forEach((pod, status) -> pods.put(pod, status.report()));
        pods.keySet().retainAll(watches.keySet());
        return new NodeStorage(Optional.of(deviceChecked ? "" : "the guard has not checked the device yet"), Map.of(),
                pods);
    }

    void losePower() {
        watches.clear();
        statuses.clear();
        deviceChecked = false;
    }
}
