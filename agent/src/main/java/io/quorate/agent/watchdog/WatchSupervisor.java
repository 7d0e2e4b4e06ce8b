package io.quorate.agent.watchdog;

import io.quorate.agent.host.Host;
import io.quorate.agent.vote.VotingService;
import io.quorate.core.state.NodeStorage;
import io.quorate.wire.Assignment;
import io.quorate.wire.Watch;
import io.quorate.wire.WatchRenewal;
import io.quorate.wire.WatchStatus;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Keeps the files of the watches up to date. {@link WatchRenewal} decides what they contain. */
public final class WatchSupervisor implements VolumeWatches {

    private final WatchFiles files;
    private final VotingService voting;
    private final Host host;
    /** The removed groups whose assignment is still in memory. It no longer applies to their watches. */
    private final Set<String> removedGroups = new HashSet<>();

    public WatchSupervisor(WatchFiles files, VotingService voting, Host host) {
        this.files = files;
        this.voting = voting;
        this.host = host;
    }

    @Override
    public synchronized void renew() throws IOException {
        voting.setWatchdogUsable(files.deviceProblem().isEmpty());
        removedGroups.removeIf(groupUid -> voting.assignment(groupUid).isEmpty());
        var previous = files.readWatches();
        var statuses = files.readStatuses();
        var next = new HashMap<String, Watch>();
        previous.forEach((pod, watch) -> watch.flatMap(w -> next(pod, w,
                statuses.getOrDefault(pod, Optional.empty())
                        .filter(status -> status.phase() == WatchStatus.Phase.UNMOUNTED).isPresent()))
                .ifPresent(w -> next.put(pod, w)));
        for (var assignment : voting.assignments()) {
            if (!removedGroups.contains(assignment.groupUid())) {
                assignment.pods().forEach(
                        pod -> renewal(assignment).first(pod).ifPresent(watch -> next.putIfAbsent(pod, watch)));
            }
        }
        for (var pod : previous.keySet()) {
            if (next.containsKey(pod)) {
                write(pod, next.remove(pod), previous.get(pod));
            } else {
                files.watches.remove(pod);
            }
        }
        // New files come last: if the file system is full, only they fail.
        for (var watch : next.entrySet()) {
            write(watch.getKey(), watch.getValue(), Optional.empty());
        }
    }

    private Optional<Watch> next(String pod, Watch previous, boolean unmounted) {
        var assignment = voting.assignment(previous.permit().groupUid())
                .filter(a -> !removedGroups.contains(a.groupUid()));
        if (assignment.isPresent()) {
            return renewal(assignment.get()).next(pod, previous, unmounted);
        }
        // A missing assignment does not show that the pod has stopped. It may return, for example after a failed write.
        return Optional.of(previous).filter(_ -> !unmounted);
    }

    private boolean isValid(Watch watch) { return watch.permit().isValid(host.bootId(), host.uptime().get()); }

    private WatchRenewal renewal(Assignment assignment) {
        return new WatchRenewal(assignment, voting.leaseHolder(assignment.groupUid()),
                voting.hasPermanentLease(assignment.groupUid()),
                host.bootId(), host.uptime().get());
    }

    private void write(String pod, Watch watch, Optional<Watch> stored) throws IOException {
        if (!stored.equals(Optional.of(watch))) {
            files.watches.put(pod, watch.format());
        }
    }

    @Override
    public synchronized Set<String> groups() throws IOException {
        return files.readWatches().values().stream().flatMap(Optional::stream).map(watch -> watch.permit().groupUid())
                .collect(Collectors.toSet());
    }

    @Override
    public synchronized void removeGroup(String groupUid, boolean deleted) throws IOException {
        removedGroups.add(groupUid);
        for (var pod : files.readWatches().entrySet()) {
            var watch = pod.getValue().filter(w -> w.permit().groupUid().equals(groupUid));
            if (watch.filter(w -> deleted && isValid(w)).isPresent()) {
                files.watches.remove(pod.getKey());
            } else if (watch.isPresent()) {
                files.watches.put(pod.getKey(), watch.get().asStopped().format());
            }
        }
    }

    @Override
    public boolean canHandOver() throws IOException {
        return groups().isEmpty() || files.nextAgentLock().isLocked();
    }

    @Override
    public NodeStorage report() {
        var pods = new HashMap<String, NodeStorage.Pod>();
        try {
            // A status outlives its watch for a moment, and says nothing then.
            files.readStatuses().forEach((pod, status) -> status.filter(_ -> files.watches.contains(pod))
                    .ifPresent(s -> pods.put(pod, s.report())));
            return new NodeStorage(Optional.of(files.deviceProblem()), Map.of(), pods);
        } catch (IOException e) {
            return new NodeStorage(Optional.of("the agent cannot read the guard's files: " + e), Map.of(), Map.of());
        }
    }
}
