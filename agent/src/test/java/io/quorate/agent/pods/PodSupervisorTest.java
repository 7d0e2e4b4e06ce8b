package io.quorate.agent.pods;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.agent.freeze.FakePod;
import io.quorate.agent.freeze.PermitStore;
import io.quorate.agent.freeze.TestPod;
import io.quorate.agent.host.Host;
import io.quorate.agent.vote.VoterStateStore;
import io.quorate.agent.vote.VotingService;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import io.quorate.wire.Assignment;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three agents that vote over loopback with a clock that the test controls, and one {@link FakePod}. {@link PodSupervisorKernelTest}
 * repeats these tests with real cgroups.
 */
class PodSupervisorTest {

    private static final String GROUP = UUID.randomUUID().toString();
    private static final String KEY = "secret";
    private static final LeaseTiming TIMING = LeaseTiming.of(Duration.ofSeconds(8));

    @TempDir
    Path dir;

    private final AtomicReference<Duration> now = new AtomicReference<>(Duration.ofMinutes(1));
    private final List<VotingService> voting = new ArrayList<>();
    private final List<PodSupervisor> supervisors = new ArrayList<>();
    private TestPod pod;
    private DatagramChannel blackHole;

    /** Starts three agents, and assigns the pod to the first under epoch 1. */
    private void startCluster() throws IOException {
        pod = createPod(dir);
        for (var i = 0; i < 3; i++) {
            startAgent(i, 0);
        }
        for (var i = 0; i < 3; i++) {
            assign(i, 1, i == 0);
        }
    }

    @BeforeEach
    void openBlackHole() throws IOException { blackHole = DatagramChannel.open(); }

    TestPod createPod(Path scratch) throws IOException { return new FakePod(scratch); }

    @AfterEach
    void stopCluster() throws IOException {
        for (var service : voting) {
            service.close();
        }
        blackHole.close();
        if (pod != null) {
            pod.close();
        }
    }

    /** Replaces the node's previous agent, if there was one. */
    private void startAgent(int node, int port) throws IOException {
        var service = new VotingService(VoterStateStore.open(dir.resolve("w" + node), "w" + node), now::get,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        var supervisor = new PodSupervisor(service,
                new PermitStore(dir.resolve("permits-" + node), System.out::println),
                new ReleasedPodStore(dir.resolve("released-" + node)), new Host(pod.cgroupRoot(), "boot-1",
                        now::get));
        if (node < voting.size()) {
            voting.set(node, service);
            supervisors.set(node, supervisor);
        } else {
            voting.add(service);
            supervisors.add(supervisor);
        }
    }

    private void restartAgent(int node) throws IOException {
        var port = voting.get(node).address().getPort();
        voting.get(node).close();
        startAgent(node, port);
    }

    private Map<Member, InetSocketAddress> peers() throws IOException {
        var peers = new LinkedHashMap<Member, InetSocketAddress>();
        for (var service : voting) {
            peers.put(service.self(), service.address());
        }
        return peers;
    }

    private void assign(int node, long epoch, boolean active) throws IOException {
        assign(node, epoch, active, peers());
    }

    private void assign(int node, long epoch, boolean active, Map<Member, InetSocketAddress> peers) throws IOException {
        var config = new VotingConfig(epoch, List.copyOf(peers.keySet()), TIMING);
        voting.get(node)
                .assign(new Assignment(GROUP, "shop/orders-db", KEY, peers, epoch,
                        Optional.of(config).filter(_ -> active),
                        false, 0, Map.of(),
                        active ? Set.of(pod.uid()) : Set.of()));
    }

    private void advanceSeconds(int seconds) { now.updateAndGet(t -> t.plusSeconds(seconds)); }

    /** Runs voting rounds until the node admits the pod. */
    private void awaitAdmission(int node) {
        Awaitility.await("the pod is admitted").until(() -> {
            voting.get(node).runRound();
            return supervisors.get(node).tryAdmit(pod.uid()).isPresent();
        });
    }

    @Test
    void a_pod_starts_on_its_assigned_node_once_a_majority_has_voted() throws Exception {
        startCluster();
        assertThat(supervisors.getFirst().tryAdmit(pod.uid())).as("no votes have been requested yet").isEmpty();
        assertThat(supervisors.getFirst().awaitAdmission(pod.uid(), () -> false)).as("the caller cannot wait")
                .isEmpty();

        awaitAdmission(0);

        assertThat(supervisors.getFirst().awaitAdmission(pod.uid(), () -> false)).hasValue(1);
        assertThat(supervisors.get(1).tryAdmit(pod.uid())).isEmpty();
        supervisors.getFirst().reconcile();
        pod.assertWriting();
    }

    /** While its node is shutting down, the agent waits for this before it exits. */
    @Test
    void a_group_whose_processes_have_exited_is_not_running() throws Exception {
        startCluster();
        awaitAdmission(0);
        assertThat(supervisors.getFirst().runningGroups()).containsExactly(GROUP);

        pod.kill();

        Awaitility.await("nothing runs").until(() -> supervisors.getFirst().runningGroups().isEmpty());
    }

    /** The kubelet creates no pod cgroups, or creates them outside the mounted hierarchy. */
    @Test
    void a_pod_without_a_cgroup_does_not_start_and_the_problem_is_reported() throws Exception {
        var loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (var service = new VotingService(VoterStateStore.open(dir.resolve("w1"), "w1"), now::get, loopback)) {
            service.assign(
                    new Assignment(GROUP, "shop/orders-db", KEY, Map.of(), 1, Optional.empty(), false, 0, Map.of(),
                            Set.of("db-0")));
            var supervisor = new PodSupervisor(service, new PermitStore(dir.resolve("permits"), System.out::println),
                    new ReleasedPodStore(dir.resolve("released")), new Host(dir, "boot-1",
                            () -> now.updateAndGet(t -> t.plusSeconds(1))));
            assertThat(supervisor.problem()).isEmpty();

            assertThat(supervisor.awaitAdmission("db-0", () -> true)).isEmpty();

            assertThat(supervisor.problem()).get().asString().endsWith("set cgroupsPerQOS: true for its kubelet");
            now.updateAndGet(t -> t.plusSeconds(600));
            assertThat(supervisor.problem()).as("the report has expired").isEmpty();
        }
    }

    @Test
    void permanent_votes_keep_a_pod_running_after_the_agents_are_removed()
            throws Exception {
        startCluster();
        assertThat(supervisors.getFirst().hasExpiringPermits()).isFalse();
        awaitAdmission(0);
        assertThat(supervisors.getFirst().hasExpiringPermits()).isTrue();

        voting.getFirst().requestPermanentVotes(Set.of(GROUP));
        Awaitility.await("the permit is permanent").until(() -> {
            voting.getFirst().runRound();
            supervisors.getFirst().reconcile();
            // A majority needs only one of the two other voters, and the second one is asked below.
            return !supervisors.getFirst().hasExpiringPermits() && voting.get(1).votedFor(GROUP).isPresent()
                    && !voting.get(1).hasExpiringGrant();
        });
        advanceSeconds(100_000);
        supervisors.getFirst().reconcile();
        pod.assertWriting();
        assertThat(voting.get(1).hasExpiringGrant()).isFalse();
        assertThat(voting.get(1).votedFor(GROUP)).as("a failover needs other evidence than votes").isPresent();
    }

    @Test
    void shutting_down_without_permanent_votes_freezes_the_cgroup() throws Exception {
        startCluster();
        awaitAdmission(0);
        supervisors.getFirst().reconcile();
        pod.assertWriting();

        voting.getFirst().requestPermanentVotes(Set.of(GROUP));
        supervisors.getFirst().freezeAll();

        pod.assertFrozen();
    }

    /** The node is back and runs a new pod of the group. The pod from before the lease expired must not resume. */
    @Test
    void a_replaced_pod_stays_frozen_when_voting_is_withdrawn() throws Exception {
        startCluster();
        awaitAdmission(0);
        supervisors.getFirst().reconcile();
        advanceSeconds(30);
        supervisors.getFirst().reconcile();
        pod.assertFrozen();

        voting.getFirst()
                .assign(new Assignment(GROUP, "shop/orders-db", KEY, peers(), 1, Optional.empty(), true, 0, Map.of(),
                        Set.of("another")));
        supervisors.getFirst().reconcile();

        pod.assertFrozen();
    }

    /** Only a valid permit shows that the pod was not replaced before the group was deleted. */
    @Test
    void a_pod_with_a_valid_permit_outlives_its_deleted_group() throws Exception {
        startCluster();
        awaitAdmission(0);
        supervisors.getFirst().reconcile();

        supervisors.getFirst().removeGroup(GROUP, true);
        advanceSeconds(100_000);
        supervisors.getFirst().reconcile();
        pod.assertWriting();
    }

    /** The kubelet publishes the volume again after each restart, and a reboot clears the permit files. */
    @Test
    void a_released_pod_starts_again_after_a_reboot() throws Exception {
        startCluster();
        awaitAdmission(0);

        supervisors.getFirst().removeGroup(GROUP, true);

        var rebooted = new PodSupervisor(voting.getFirst(),
                new PermitStore(dir.resolve("permits-after-reboot"), System.out::println),
                new ReleasedPodStore(dir.resolve("released-0")),
                new Host(pod.cgroupRoot(), "boot-2", now::get));
        voting.getFirst().remove(GROUP);

        assertThat(rebooted.tryAdmit(pod.uid())).hasValue(1);

        rebooted.podTerminated(pod.uid());
        assertThat(rebooted.tryAdmit(pod.uid())).as("the pod is no longer in the store").isEmpty();
    }

    @Test
    void a_frozen_pod_is_revoked_when_its_group_is_deleted() throws Exception {
        startCluster();
        awaitAdmission(0);
        supervisors.getFirst().reconcile();
        advanceSeconds(30);
        supervisors.getFirst().reconcile();

        supervisors.getFirst().removeGroup(GROUP, true);

        assertThat(
                new PermitStore(dir.resolve("permits-0"), System.out::println).readAll().get(pod.uid()).orElseThrow()
                        .revoked())
                .isTrue();
    }

    @Test
    void a_revoked_pod_is_reported_to_the_group_that_adopts_it() throws Exception {
        startCluster();
        awaitAdmission(0);
        var supervisor = supervisors.getFirst();
        var adoption = new Assignment(UUID.randomUUID().toString(), "shop/orders-db", KEY, peers(), 2, Optional.empty(),
                false, 0, Map.of(), Set.of(pod.uid(), "not-started"));
        advanceSeconds(30);
        supervisor.reconcile();
        assertThat(supervisor.revokedPods(adoption)).as("a frozen pod can resume").isEmpty();

        supervisor.removeGroup(GROUP, true);
        supervisor.reconcile();

        assertThat(supervisor.revokedPods(adoption)).containsExactly(pod.uid());
    }

    /** This holds whether or not the pod's node learns of the seal. */
    @Test
    void a_pod_never_runs_again_after_its_epoch_is_sealed() throws Exception {
        startCluster();
        awaitAdmission(0);
        supervisors.getFirst().reconcile();
        assertThat(supervisors.getFirst().startedPods().get(GROUP)).singleElement()
                .returns(pod.uid(), PodSupervisor.StartedPod::uid)
                .returns(true, p -> p.permit().hasExpiry());
        var seal = new Assignment(GROUP, "shop/orders-db", KEY, peers(), 1, Optional.empty(), false, 1, Map.of(),
                Set.of());
        Awaitility.await("both peers have voted")
                .until(() -> voting.subList(1, 3).stream().allMatch(a -> a.votedFor(GROUP).isPresent()));
        for (var peer : voting.subList(1, 3)) {
            peer.assign(seal);
            assertThat(peer.votedFor(GROUP)).isPresent();
        }

        Awaitility.await("both peers have sealed the epoch").until(() -> {
            // Repeat, because a request that is still in flight may renew a lock.
            advanceSeconds(30);
            voting.subList(1, 3).forEach(VotingService::sealEpochs);
            return voting.subList(1, 3).stream().allMatch(a -> a.sealedEpoch(GROUP) == 1);
        });

        voting.getFirst().runRound();
        supervisors.getFirst().reconcile();
        pod.assertFrozen();
        voting.getFirst().assign(seal);
        Awaitility.await("the pod is killed").until(() -> {
            supervisors.getFirst().reconcile();
            return !pod.isAlive();
        });
    }

    @Test
    void losing_the_majority_freezes_the_cgroup_and_regaining_it_thaws_it() throws Exception {
        startCluster();
        awaitAdmission(0);
        voting.get(1).close();
        voting.get(2).close();

        advanceSeconds(8);
        voting.getFirst().runRound();
        supervisors.getFirst().reconcile();
        pod.assertFrozen();

        startAgent(1, voting.get(1).address().getPort());
        assign(1, 1, false);
        awaitAdmission(0);
        supervisors.getFirst().reconcile();
        pod.assertWriting();
        assertThat(pod.isAlive()).isTrue();
    }

    @Test
    void the_next_owner_starts_only_after_the_previous_one_has_self_fenced() throws Exception {
        startCluster();
        awaitAdmission(0);
        // The first node receives packets, but its own go to a socket that is never read.
        var blackHoleAddress = (InetSocketAddress) blackHole
                .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .getLocalAddress();
        var unreachable = new LinkedHashMap<>(peers());
        unreachable.replaceAll((_, _) -> blackHoleAddress);
        assign(0, 1, true, unreachable);
        assign(1, 2, true);

        advanceSeconds(8);
        voting.getFirst().runRound();
        supervisors.getFirst().reconcile();
        pod.assertFrozen();
        Awaitility.await("the third node has responded").until(() -> {
            voting.get(1).runRound();
            return voting.get(1).leaseHolder(GROUP).orElseThrow().lastResponses().containsKey(voting.get(2).self());
        });
        assertThat(supervisors.get(1).tryAdmit(pod.uid())).isEmpty();

        Awaitility.await("the locks expire and the pod is admitted").until(() -> {
            // Keep time moving: a request that was in flight while the clock jumped has locked its voter from then on.
            advanceSeconds(1);
            voting.get(1).runRound();
            return supervisors.get(1).tryAdmit(pod.uid()).isPresent();
        });
    }

    @Test
    void a_pod_keeps_running_while_its_agent_restarts() throws Exception {
        startCluster();
        awaitAdmission(0);

        restartAgent(0);
        supervisors.getFirst().reconcile();
        pod.assertWriting();
        assign(0, 1, true);
        supervisors.getFirst().reconcile();

        pod.assertWriting();
        assertThat(pod.cgroup().isFreezeRequested()).isFalse();
    }

    @Test
    void a_planned_move_does_not_wait_for_the_lease_to_expire() throws Exception {
        startCluster();
        awaitAdmission(0);
        supervisors.getFirst().podTerminated(pod.uid());
        assign(0, 2, false);
        assign(1, 2, true);

        supervisors.getFirst().reconcile();

        Awaitility.await("the peers have received the release").until(() -> {
            voting.getFirst().runRound();
            voting.get(1).runRound();
            return supervisors.get(1).tryAdmit(pod.uid()).isPresent();
        });
    }

    @Test
    void a_pod_that_a_later_epoch_has_replaced_is_killed() throws Exception {
        startCluster();
        awaitAdmission(0);

        assign(0, 2, false);

        Awaitility.await("the pod is killed").until(() -> {
            supervisors.getFirst().reconcile();
            return !pod.isAlive();
        });
    }

    /** This happens when the operator rebuilds a lost record and adopts the running pod. */
    @Test
    void a_pod_that_is_carried_into_a_later_epoch_keeps_running() throws Exception {
        startCluster();
        awaitAdmission(0);

        assign(0, 2, true);
        supervisors.getFirst().reconcile();
        pod.assertWriting();

        awaitAdmission(0);
        advanceSeconds(7);
        supervisors.getFirst().reconcile();
        pod.assertWriting();
        assertThat(supervisors.getFirst().awaitAdmission(pod.uid(), () -> false)).hasValue(2);
    }

    /** A former leader may still send one. */
    @Test
    void an_assignment_with_an_older_epoch_is_ignored() throws Exception {
        startCluster();
        assign(0, 2, true);

        voting.getFirst()
                .assign(new Assignment(GROUP, "shop/orders-db", KEY, peers(), 1, Optional.empty(), false, 0, Map.of(),
                        Set.of(pod.uid())));

        assertThat(voting.getFirst().assignment(GROUP)).map(Assignment::epoch).contains(2L);
        assertThat(supervisors.getFirst().tryAdmit(pod.uid())).isEmpty();
    }

    @Test
    void a_group_without_a_voting_config_needs_no_votes() throws Exception {
        startCluster();
        voting.getFirst()
                .assign(new Assignment(GROUP, "shop/orders-db", KEY, peers(), 2, Optional.empty(), false, 0, Map.of(),
                        Set.of(pod.uid())));

        assertThat(supervisors.getFirst().tryAdmit(pod.uid())).hasValue(2);
        advanceSeconds(100_000);
        supervisors.getFirst().reconcile();

        pod.assertWriting();
    }

    /** One thread persists releases in order, so the release of a second group shows that none is pending for the first. */
    @Test
    void a_lease_is_not_released_while_a_pod_of_its_group_is_left() throws Exception {
        startCluster();
        awaitAdmission(0);
        var service = voting.getFirst();
        var emptyGroup = UUID.randomUUID().toString();
        assign(0, 2, false);
        supervisors.getFirst().reconcile();

        service.assign(new Assignment(emptyGroup, "shop/cart-db", KEY, peers(), 1,
                Optional.of(new VotingConfig(1, List.copyOf(peers().keySet()), TIMING)), false, 0, Map.of(), Set.of()));
        service.releaseLease(emptyGroup, 1);
        Awaitility.await().until(() -> service.leaseHolder(emptyGroup).orElseThrow().released());

        assertThat(service.leaseHolder(GROUP).orElseThrow().released()).isFalse();
    }

    @Test
    void a_pod_without_a_permit_is_unrequested_until_the_kubelet_asks_for_it() throws Exception {
        startCluster();
        var supervisor = supervisors.getFirst();
        var assignment = voting.getFirst().assignment(GROUP).orElseThrow();
        assertThat(supervisor.unrequestedPods(assignment)).as("assigned after the agent started").isEmpty();

        supervisor.expectRestarts();
        assertThat(supervisor.unrequestedPods(assignment)).isNotEmpty().isEqualTo(assignment.pods());

        var _ = supervisor.awaitAdmission(assignment.pods().iterator().next(), () -> false);
        assertThat(supervisor.unrequestedPods(assignment)).isEmpty();
    }
}
