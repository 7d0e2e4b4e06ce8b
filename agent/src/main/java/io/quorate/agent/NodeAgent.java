package io.quorate.agent;

import io.quorate.agent.csi.CsiNodeServer;
import io.quorate.agent.csi.Kubelet;
import io.quorate.agent.freeze.PermitStore;
import io.quorate.agent.host.BootClock;
import io.quorate.agent.host.DiskHealth;
import io.quorate.agent.host.Host;
import io.quorate.agent.pods.PodSupervisor;
import io.quorate.agent.pods.ReleasedPodStore;
import io.quorate.agent.sync.AssignmentStore;
import io.quorate.agent.sync.OperatorClient;
import io.quorate.agent.volumes.NetworkMounts;
import io.quorate.agent.vote.VoterStateStore;
import io.quorate.agent.vote.VotingService;
import io.quorate.agent.watchdog.VolumeWatches;
import io.quorate.agent.watchdog.WatchFiles;
import io.quorate.agent.watchdog.WatchSupervisor;
import io.quorate.core.state.NodeStorage;
import io.quorate.wire.Assignment;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects the agent's components, runs their periodic tasks, and shuts them down in a safe order. */
final class NodeAgent implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(NodeAgent.class);
    private static final Duration PERMIT_RENEWAL_INTERVAL = Duration.ofMillis(500);
    private static final Duration VOTE_RETRY_INTERVAL = Duration.ofMillis(200);
    private static final Duration SHUTDOWN_POLL_INTERVAL = Duration.ofMillis(500);

    private final AssignmentStore assignments;
    private final VotingService voting;
    private final VolumeWatches watches;
    private final NetworkMounts networkMounts;
    private final PodSupervisor pods;
    private final CsiNodeServer csiServer;
    private final Kubelet kubelet;
    private final Optional<OperatorClient> operator;
    private final AtomicBoolean retryScheduled = new AtomicBoolean();
    /** One thread per periodic task, so that a task that waits for the disk does not delay the others. */
    private final ScheduledExecutorService scheduler = Executors.newScheduledThreadPool(3,
            Thread.ofPlatform().daemon().name("scheduler-", 0).factory());
    /** Separate, because a shutdown waits for the other tasks before it freezes the pods. */
    private final ScheduledExecutorService diskChecks = Executors
            .newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("disk-check").factory());

    /**
     * Starts the agent. Blocks until the previous agent process on this node has released the state directory.
     *
     * @throws IOException if a directory or the UDP address cannot be used
     */
    NodeAgent(Settings settings) throws IOException {
        var stateDirectory = settings.stateDirectory();
        var watchFiles = settings.watchDirectory().isPresent()
                ? Optional.of(new WatchFiles(settings.watchDirectory().get()))
                : Optional.<WatchFiles>empty();
        try (var _ = watchFiles.isPresent() ? watchFiles.get().nextAgentLock().lock() : null) {
            voting = new VotingService(VoterStateStore.open(stateDirectory, settings.node()), BootClock::uptime,
                    settings.address());
        }
        assignments = new AssignmentStore(stateDirectory.resolve("duties"));
        var host = Host.current(settings.cgroupRoot());
        watches = watchFiles.<VolumeWatches>map(files -> new WatchSupervisor(files, voting, host))
                .orElse(VolumeWatches.NONE);
        networkMounts = new NetworkMounts(host, Path.of("/proc"));
        pods = new PodSupervisor(voting, new PermitStore(settings.permitDirectory(), LOG::error),
                new ReleasedPodStore(stateDirectory.resolve("released")), watches, host);
        applyAssignments();
        pods.expectRestarts();
        var _ = scheduler.scheduleWithFixedDelay(loggingFailures("run a voting round", this::runRound), 0, 1,
                TimeUnit.SECONDS);
        var _ = scheduler.scheduleWithFixedDelay(loggingFailures("seal epochs", voting::sealEpochs), 1, 1,
                TimeUnit.SECONDS);
        var _ = scheduler.scheduleWithFixedDelay(pods::reconcile, 0, PERMIT_RENEWAL_INTERVAL.toMillis(),
                TimeUnit.MILLISECONDS);
        var _ = diskChecks.scheduleWithFixedDelay(loggingFailures("check the disk", voting::checkDisk), 0,
                DiskHealth.CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        csiServer = new CsiNodeServer(settings.node(), settings.kubeletDirectory(), host.bootId(), pods);
        kubelet = new Kubelet(settings.kubeletDirectory());
        operator = Optional.of(settings.operator()).filter(urls -> !urls.isEmpty())
                .map(urls -> new OperatorClient(urls, settings.identityDirectory().resolve("token"),
                        settings.identityDirectory().resolve("ca.crt"), voting, pods, this::storage, assignments,
                        () -> {
                            runRound();
                            voting.sealEpochs();
                        }));
    }

    private NodeStorage storage() {
        networkMounts.refresh(voting.assignments().stream().flatMap(assignment -> assignment.pods().stream())
                .collect(Collectors.toSet()));
        return networkMounts.addTo(watches.report());
    }

    /** Catches a task's failures, because the scheduler never runs a task again once it has thrown. */
    private static Runnable loggingFailures(String action, Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (RuntimeException | OutOfMemoryError e) {
                // The JVM also throws OutOfMemoryError when the node cannot create another thread.
                LOG.error("Cannot {}; retrying: {}", action, e.toString());
            }
        };
    }

    /** Runs every second, and immediately after each response from the operator. */
    private void runRound() {
        applyAssignments();
        voting.runRound();
        scheduleVoteRetry();
    }

    private void scheduleVoteRetry() {
        if (voting.lacksVotes() && !scheduler.isShutdown() && retryScheduled.compareAndSet(false, true)) {
            var _ = scheduler.schedule(loggingFailures("request missing votes", () -> {
                retryScheduled.set(false);
                voting.requestMissingVotes();
                scheduleVoteRetry();
            }), VOTE_RETRY_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private synchronized void applyAssignments() {
        try {
            var changes = assignments.pollChanges();
            changes.updated().forEach(this::apply);
            for (var groupUid : changes.removed()) {
                voting.remove(groupUid);
            }
        } catch (IOException e) {
            LOG.error("Cannot apply the stored assignments; voting continues with the current ones: {}", e.toString());
        }
    }

    private void apply(Assignment assignment) {
        try {
            voting.assign(assignment);
        } catch (IOException e) {
            LOG.error("Cannot persist the voter state for the assignment of group {}; retrying in the next round: {}",
                    assignment.name(), e.toString());
            assignments.redeliver(assignment.groupUid());
        }
    }

    /**
     * Shuts down after SIGTERM. The agent keeps voting until it knows which of three cases applies:
     *
     * <ul>
     * <li>A successor process is waiting for the state directory, as in a rolling update. The agent exits and the successor renews the
     * permits. If the successor lacks this watchdog, the agent first requests permanent votes for the watched groups, so that the guard
     * may disarm it.
     * <li>The kubelet has stopped too, so the node may be powering off. The agent keeps renewing its expiring leases until the pods have
     * terminated, so that their groups can then fail over.
     * <li>The kubelet is running and no successor appears, so the DaemonSet is being removed. The agent requests permanent votes for its
     * running groups, and freezes the cgroups of those that do not get a majority in time.
     * </ul>
     *
     * @param timeout one third of it is for a successor to appear, two thirds are for permanent votes
     */
    void shutDown(Duration timeout) throws IOException, InterruptedException {
        var third = timeout.dividedBy(3);
        var successorDeadline = BootClock.uptime().plus(third);
        // The DaemonSet replaces a deleted agent pod, and then no permanent votes are needed.
        while (!voting.hasSuccessor() && kubelet.isRunning() && BootClock.uptime().compareTo(successorDeadline) < 0) {
            Thread.sleep(SHUTDOWN_POLL_INTERVAL);
        }
        while (!voting.hasSuccessor() && !kubelet.isRunning() && !pods.runningGroups().isEmpty()) {
            Thread.sleep(SHUTDOWN_POLL_INTERVAL);
        }
        var votingDeadline = BootClock.uptime().plus(third.multipliedBy(2));
        while (!canHandOver() && kubelet.isRunning()
                && (pods.hasExpiringPermits() || voting.hasExpiringGrant() || !watches.groups().isEmpty())
                && BootClock.uptime().compareTo(votingDeadline) < 0) {
            // Repeated, because a group can begin here meanwhile, and a successor can disappear.
            voting.requestPermanentVotes(voting.hasSuccessor() ? Set.of() : pods.runningGroups());
            voting.requestPermanentVotes(watches.groups());
            Thread.sleep(SHUTDOWN_POLL_INTERVAL);
        }
        if (!voting.hasSuccessor()) {
            scheduler.shutdown();
            if (scheduler.awaitTermination(1, TimeUnit.SECONDS)) {
                pods.freezeAll();
            }
        }
        // This process still holds the state directory, so a successor has not replaced the socket.
        csiServer.deregister();
        voting.announceRollback();
        close();
    }

    private boolean canHandOver() throws IOException { return voting.hasSuccessor() && watches.canHandOver(); }

    @Override
    public void close() throws IOException {
        operator.ifPresent(OperatorClient::close);
        scheduler.shutdownNow();
        diskChecks.shutdownNow();
        csiServer.close();
        voting.close();
    }
}
