package io.quorate.agent.watchdog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.agent.freeze.PermitStore;
import io.quorate.agent.host.Host;
import io.quorate.agent.pods.PodSupervisor;
import io.quorate.agent.pods.ReleasedPodStore;
import io.quorate.agent.vote.VoterStateStore;
import io.quorate.agent.vote.VotingService;
import io.quorate.core.state.NodeStorage;
import io.quorate.core.voting.LeaseHolder;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import io.quorate.wire.Assignment;
import io.quorate.wire.Permit;
import io.quorate.wire.ReachabilityProbe;
import io.quorate.wire.Watch;
import io.quorate.wire.WatchStatus;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WatchSupervisorTest {

    private static final String GROUP = UUID.randomUUID().toString();
    private static final String POD = "db-0";
    private static final Duration NOW = Duration.ofSeconds(100);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Watch VALID = new Watch(new Permit(GROUP, 1, "boot", NOW.plusSeconds(3), false), TIMEOUT,
            false);
    private static final WatchStatus ARMED = WatchStatus.first("boot").armedUnder(1);

    @TempDir
    Path dir;

    private VotingService voting;
    private WatchFiles files;
    private WatchSupervisor watches;
    private PodSupervisor pods;

    @BeforeEach
    void startAgent() throws IOException {
        voting = new VotingService(VoterStateStore.open(dir.resolve("state"), "w1"), () -> NOW,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        files = new WatchFiles(dir.resolve("watchdog"));
        var host = new Host(dir, "boot", () -> NOW);
        watches = new WatchSupervisor(files, voting, host);
        pods = new PodSupervisor(voting, new PermitStore(dir.resolve("permits"), System.out::println),
                new ReleasedPodStore(dir.resolve("released")), watches, host);
        assign(true);
    }

    @AfterEach
    void stopAgent() throws IOException { voting.close(); }

    private void assign(boolean active) throws IOException {
        var config = new VotingConfig(1, List.of(voting.self(), new Member("w2", 2), new Member("w3", 3)),
                LeaseTiming.of(LeaseTiming.DEFAULT_HOLD).withWatchdog(TIMEOUT));
        voting.assign(new Assignment(GROUP, "shop/db", "key", Map.of(), 1, Optional.of(config).filter(_ -> active),
                false, 0, Map.of(),
                active ? Set.of(POD) : Set.of()));
    }

    @Test
    void an_assigned_pod_gets_a_watch_before_the_kubelet_knows_it() throws IOException {
        pods.reconcile();

        assertThat(files.readWatches())
                .isEqualTo(Map.of(POD, Optional.of(new Watch(VALID.permit().asExpired(), TIMEOUT, false))));
    }

    @Test
    void the_lease_is_released_only_after_the_unmount() throws IOException {
        pods.reconcile();
        assign(false);

        pods.reconcile();
        assertThat(watches.groups()).containsExactly(GROUP);
        assertThat(releasedAfterPendingWrites()).isFalse();

        files.statuses.put(POD, ARMED.advancedTo(WatchStatus.Phase.UNMOUNTED).format());
        pods.reconcile();
        assertThat(releasedAfterPendingWrites()).isTrue();
    }

    /** Releases are persisted in order, so that of another group shows that none is pending. */
    private boolean releasedAfterPendingWrites() throws IOException {
        var other = UUID.randomUUID().toString();
        voting.assign(new Assignment(other, "shop/other", "key", Map.of(), 1,
                voting.leaseHolder(GROUP).map(LeaseHolder::config), false, 0, Map.of(), Set.of()));
        voting.releaseLease(other, 1);
        await().pollInterval(Duration.ofMillis(5)).until(() -> voting.leaseHolder(other).orElseThrow().released());
        return voting.leaseHolder(GROUP).orElseThrow().released();
    }

    @Test
    void the_pod_of_a_deleted_group_keeps_running_without_a_watch() throws IOException {
        files.watches.put(POD, VALID.format());

        pods.removeGroup(GROUP, true);
        pods.reconcile();

        assertThat(files.readWatches()).isEmpty();
    }

    @Test
    void a_missing_assignment_does_not_change_a_watch() throws IOException {
        pods.reconcile();
        var before = files.readWatches();
        voting.remove(GROUP);

        pods.reconcile();

        assertThat(files.readWatches()).isEqualTo(before).hasSize(1);
    }

    @Test
    void an_expired_watch_outlasts_its_group_until_the_unmount() throws IOException {
        pods.reconcile();

        pods.removeGroup(GROUP, true);
        voting.remove(GROUP);
        pods.reconcile();
        assertThat(files.readWatches())
                .isEqualTo(Map.of(POD, Optional.of(new Watch(VALID.permit().asExpired(), TIMEOUT, true))));

        files.statuses.put(POD, ARMED.advancedTo(WatchStatus.Phase.UNMOUNTED).format());
        pods.reconcile();
        assertThat(files.readWatches()).isEmpty();
    }

    @Test
    void only_the_status_of_an_existing_watch_is_reported() throws IOException {
        files.setDeviceProblem("");
        files.statuses.put(POD, ARMED.format());
        assertThat(watches.report().pods()).isEmpty();

        pods.reconcile();

        assertThat(watches.report()).isEqualTo(new NodeStorage(Optional.of(""), Map.of(), Map.of(POD, ARMED.report())));
    }

    @Test
    void watches_are_handed_over_only_to_an_agent_with_the_same_watchdog() throws IOException {
        assertThat(watches.canHandOver()).isTrue();
        pods.reconcile();

        assertThat(watches.canHandOver()).isFalse();
        try (var _ = files.nextAgentLock().lock()) {
            assertThat(watches.canHandOver()).isTrue();
        }
    }

    @Test
    void a_probe_for_the_watchdog_is_answered_only_while_it_is_usable() throws IOException {
        try (var prober = DatagramChannel.open().connect(voting.address())) {
            files.setDeviceProblem("missing");
            pods.reconcile();
            prober.write(new ReachabilityProbe(1, true).request());
            prober.write(new ReachabilityProbe(2).request());
            assertThat(receive(prober)).isEqualTo(new ReachabilityProbe(2).reply());

            files.setDeviceProblem("");
            pods.reconcile();
            prober.write(new ReachabilityProbe(3, true).request());
            prober.write(new ReachabilityProbe(4).request());
            assertThat(receive(prober)).isEqualTo(new ReachabilityProbe(3).reply());
        }
    }

    private static ByteBuffer receive(DatagramChannel channel) throws IOException {
        var reply = ByteBuffer.allocate(ReachabilityProbe.BYTES);
        channel.read(reply);
        return reply.flip();
    }
}
