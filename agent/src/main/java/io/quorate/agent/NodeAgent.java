package io.quorate.agent;

import io.quorate.agent.csi.CsiNodeServer;
import io.quorate.agent.csi.Kubelet;
import io.quorate.agent.freeze.PermitStore;
import io.quorate.agent.host.BootClock;
import io.quorate.agent.pods.PodSupervisor;
import io.quorate.agent.pods.ReleasedPodStore;
import io.quorate.agent.sync.AssignmentStore;
import io.quorate.agent.sync.OperatorClient;
import io.quorate.agent.vote.VoterStateStore;
import io.quorate.agent.vote.VotingService;
import io.quorate.wire.Assignment;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All that a node does by itself: it votes, asks for votes, and has pods start and run by them. */
final class NodeAgent implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(NodeAgent.class);
    private static final Duration LOOK = Duration.ofMillis(500);

    private final AssignmentStore duties;
    private final VotingService agent;
    private final PodSupervisor pods;
    private final CsiNodeServer plugin;
    private final Kubelet kubelet;
    private final Optional<OperatorClient> operator;
    private final ScheduledExecutorService clock = Executors.newScheduledThreadPool(3,
            Thread.ofPlatform().daemon().name("clock-", 0).factory());

    /**
     * Waits until no other process speaks for this node.
     *
     * @throws IOException if a folder or the address can't be used
     */
    NodeAgent(Settings settings) throws IOException {
        agent = new VotingService(VoterStateStore.open(settings.folder(), settings.node()), BootClock::uptime,
                settings.address());
        duties = new AssignmentStore(settings.folder().resolve("duties"));
        pods = new PodSupervisor(agent, new PermitStore(settings.permits(), LOG::error),
                new ReleasedPodStore(settings.folder().resolve("released")), settings.controlGroups(), BootClock.bootId(),
                BootClock::uptime);
        tell();
        var _ = clock.scheduleWithFixedDelay(always(this::round), 0, 1, TimeUnit.SECONDS);
        var _ = clock.scheduleWithFixedDelay(always(agent::sealEpochs), 1, 1, TimeUnit.SECONDS);
        var _ = clock.scheduleWithFixedDelay(pods::reconcile, 0, LOOK.toMillis(), TimeUnit.MILLISECONDS);
        plugin = new CsiNodeServer(settings.node(), settings.kubelet(), pods);
        kubelet = new Kubelet(settings.kubelet());
        operator = settings.operator().map(o -> new OperatorClient(o, settings.identity().resolve("token"),
                settings.identity().resolve("ca.crt"), agent, pods, duties, () -> {
                    round();
                    agent.sealEpochs();
                }));
    }

    /** A task that throws is not run again. */
    private static Runnable always(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (RuntimeException | OutOfMemoryError e) {
                // The latter also where the machine has no room for one more thread.
                LOG.error("tried again in a second: {}", e.toString());
            }
        };
    }

    /** Each second, and at once when there is something new. */
    private void round() {
        tell();
        agent.runRound();
    }

    private synchronized void tell() {
        try {
            var news = duties.pollChanges();
            news.updated().forEach(this::tell);
            for (var group : news.removed()) {
                agent.remove(group);
            }
        } catch (IOException e) {
            LOG.error("what this node is told can't be read: {}", e.toString());
        }
    }

    private void tell(Assignment duty) {
        try {
            agent.assign(duty);
        } catch (IOException e) {
            LOG.error("group {} is told again in the next round, as it can't be written down: {}", duty.groupUid(),
                    e.toString());
            duties.redeliver(duty.groupUid());
        }
    }

    /**
     * Goes on until another process follows. If none does, agents are being taken away: what runs here goes on once most others have
     * promised that it may for good, and is halted if that takes too long. But while the kubelet is gone as well, the machine may be
     * being switched off: what still runs keeps its votes, and others are to follow it.
     */
    void end(Duration patience) throws IOException, InterruptedException {
        var part = patience.dividedBy(3);
        var alone = BootClock.uptime().plus(part);
        // Whoever deletes its pod gets another: then nothing has to last.
        while (!agent.hasSuccessor() && kubelet.isRunning() && BootClock.uptime().compareTo(alone) < 0) {
            Thread.sleep(LOOK);
        }
        while (!agent.hasSuccessor() && !kubelet.isRunning() && !pods.runningGroups().isEmpty()) {
            Thread.sleep(LOOK);
        }
        if (kubelet.isRunning()) {
            agent.requestPermanentVotes(pods.runningGroups());
        }
        var latest = BootClock.uptime().plus(part.multipliedBy(2));
        while (!agent.hasSuccessor() && kubelet.isRunning() && (pods.hasExpiringPermits() || agent.hasExpiringGrant())
                && BootClock.uptime().compareTo(latest) < 0) {
            Thread.sleep(LOOK);
        }
        if (!agent.hasSuccessor()) {
            clock.shutdown();
            if (clock.awaitTermination(1, TimeUnit.SECONDS)) {
                pods.freezeAll();
            }
        }
        close();
    }

    @Override
    public void close() throws IOException {
        operator.ifPresent(OperatorClient::close);
        clock.shutdownNow();
        plugin.close();
        agent.close();
    }
}
