package io.quorate.agent.pods;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.agent.freeze.PermitStore;
import io.quorate.agent.freeze.WritingPod;
import io.quorate.agent.vote.VoterStateStore;
import io.quorate.agent.vote.VotingService;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import io.quorate.wire.Assignment;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Three nodes' agents that talk on loopback, and a process that writes for as long as they let it. Their time is the test's. */
class PodSupervisorTest {

    private static final String MOUNTS = "io.quorate.agent.freeze.WritingPod#mounts";
    private static final String GROUP = UUID.randomUUID().toString();
    private static final String KEY = "secret";
    private static final LeaseTiming TERMS = LeaseTiming.of(Duration.ofSeconds(8));

    @TempDir
    Path dir;

    private final AtomicReference<Duration> now = new AtomicReference<>(Duration.ofMinutes(1));
    private final List<VotingService> agents = new ArrayList<>();
    private final List<PodSupervisor> pods = new ArrayList<>();
    private WritingPod pod;

    /** The group is let through to the first node, under epoch 1. */
    private void begin(Path mount) throws IOException {
        pod = new WritingPod(mount, dir);
        for (var i = 0; i < 3; i++) {
            start(i, 0);
        }
        for (var i = 0; i < 3; i++) {
            tell(i, 1, i == 0);
        }
    }

    @AfterEach
    void end() throws IOException {
        for (var agent : agents) {
            agent.close();
        }
        if (pod != null) {
            pod.close();
        }
    }

    /** Again in place of the one before, if there was one. */
    private void start(int node, int port) throws IOException {
        var agent = new VotingService(VoterStateStore.open(dir.resolve("w" + node), "w" + node), now::get,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        var own = new PodSupervisor(agent, new PermitStore(dir.resolve("permits-" + node), System.out::println),
                new ReleasedPodStore(dir.resolve("released-" + node)), pod.root, "boot-1",
                now::get);
        if (node < agents.size()) {
            agents.set(node, agent);
            pods.set(node, own);
        } else {
            agents.add(agent);
            pods.add(own);
        }
    }

    private void startAnew(int node) throws IOException {
        var port = agents.get(node).address().getPort();
        agents.get(node).close();
        start(node, port);
    }

    private Map<Member, InetSocketAddress> owners() throws IOException {
        var owners = new LinkedHashMap<Member, InetSocketAddress>();
        for (var agent : agents) {
            owners.put(agent.self(), agent.address());
        }
        return owners;
    }

    private void tell(int node, long epoch, boolean runs) throws IOException {
        tell(node, epoch, runs, owners());
    }

    private void tell(int node, long epoch, boolean runs, Map<Member, InetSocketAddress> owners) throws IOException {
        var licence = new VotingConfig(epoch, List.copyOf(owners.keySet()), TERMS);
        agents.get(node)
                .assign(new Assignment(GROUP, "shop/orders-db", KEY, owners, epoch,
                        Optional.of(licence).filter(_ -> runs),
                        false, 0, Map.of(),
                        runs ? Set.of(pod.uid) : Set.of()));
    }

    private void passes(int seconds) { now.updateAndGet(t -> t.plusSeconds(seconds)); }

    /** Round after round, until the node lets the pod start. */
    private void awaitStart(int node) {
        Awaitility.await("it may start").until(() -> {
            agents.get(node).runRound();
            return pods.get(node).tryAdmit(pod.uid).isPresent();
        });
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource(MOUNTS)
    void a_group_runs_where_it_is_told_to_and_most_owners_agree(Path mount) throws Exception {
        begin(mount);
        assertThat(pods.getFirst().tryAdmit(pod.uid)).as("it has asked nobody yet").isEmpty();

        awaitStart(0);

        assertThat(pods.getFirst().awaitAdmission(pod.uid)).hasValue(1);
        assertThat(pods.get(1).tryAdmit(pod.uid)).isEmpty();
        pods.getFirst().reconcile();
        pod.assertWriting();
    }

    /** While its machine is switched off, an agent waits for that. */
    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource(MOUNTS)
    void what_has_ended_runs_no_more(Path mount) throws Exception {
        begin(mount);
        awaitStart(0);
        assertThat(pods.getFirst().runningGroups()).containsExactly(GROUP);

        pod.kill();

        Awaitility.await("nothing runs").until(() -> pods.getFirst().runningGroups().isEmpty());
    }

    /** Its kubelet makes none, or elsewhere. */
    @Test
    void where_pods_have_no_control_groups_none_starts_and_the_node_says_why() throws Exception {
        var here = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (var agent = new VotingService(VoterStateStore.open(dir.resolve("w1"), "w1"), now::get, here)) {
            agent.assign(
                    new Assignment(GROUP, "shop/orders-db", KEY, Map.of(), 1, Optional.empty(), false, 0, Map.of(),
                            Set.of("db-0")));
            var own = new PodSupervisor(agent, new PermitStore(dir.resolve("permits"), System.out::println),
                    new ReleasedPodStore(dir.resolve("released")), dir, "boot-1",
                    () -> now.updateAndGet(t -> t.plusSeconds(1)));
            assertThat(own.problem()).isEmpty();

            assertThat(own.awaitAdmission("db-0")).isEmpty();

            assertThat(own.problem()).get().asString().endsWith("set cgroupsPerQOS: true for its kubelet");
            now.updateAndGet(t -> t.plusSeconds(600));
            assertThat(own.problem()).as("another pod may try").isEmpty();
        }
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource(MOUNTS)
    void when_agents_are_taken_away_groups_go_on_as_most_others_have_promised_that_they_may(Path mount)
            throws Exception {
        begin(mount);
        assertThat(pods.getFirst().hasExpiringPermits()).isFalse();
        awaitStart(0);
        assertThat(pods.getFirst().hasExpiringPermits()).isTrue();

        agents.getFirst().requestPermanentVotes(Set.of(GROUP));
        Awaitility.await("it runs for good").until(() -> {
            agents.getFirst().runRound();
            pods.getFirst().reconcile();
            return !pods.getFirst().hasExpiringPermits();
        });
        passes(100_000);
        pods.getFirst().reconcile();
        pod.assertWriting();
        assertThat(agents.get(1).hasExpiringGrant()).isFalse();
        assertThat(agents.get(1).votedFor(GROUP)).as("nobody can follow without another proof").isPresent();
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource(MOUNTS)
    void an_agent_that_ends_without_the_others_halts_what_it_guards(Path mount) throws Exception {
        begin(mount);
        awaitStart(0);
        pods.getFirst().reconcile();
        pod.assertWriting();

        agents.getFirst().requestPermanentVotes(Set.of(GROUP));
        pods.getFirst().freezeAll();

        pod.assertFrozen();
    }

    /** Its node is back, and runs the group again: what ran before its votes were gone stays halted. */
    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource(MOUNTS)
    void what_was_replaced_does_not_go_on_with_a_group_that_needs_no_votes_any_more(Path mount) throws Exception {
        begin(mount);
        awaitStart(0);
        pods.getFirst().reconcile();
        passes(30);
        pods.getFirst().reconcile();
        pod.assertFrozen();

        agents.getFirst()
                .assign(new Assignment(GROUP, "shop/orders-db", KEY, owners(), 1, Optional.empty(), true, 0, Map.of(),
                        Set.of("another")));
        pods.getFirst().reconcile();

        pod.assertFrozen();
    }

    /** Somebody has deleted the group. What has lost its votes may have been replaced before. */
    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource(MOUNTS)
    void of_a_group_that_is_gone_only_what_has_votes_goes_on(Path mount) throws Exception {
        begin(mount);
        awaitStart(0);
        pods.getFirst().reconcile();

        pods.getFirst().removeGroup(GROUP, true);
        passes(100_000);
        pods.getFirst().reconcile();
        pod.assertWriting();
    }

    /** Its kubelet asks again after each start of its own, also after a boot, when no permit is left. */
    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource(MOUNTS)
    void what_goes_on_without_its_group_starts_again_after_a_boot(Path mount) throws Exception {
        begin(mount);
        awaitStart(0);

        pods.getFirst().removeGroup(GROUP, true);

        var booted = new PodSupervisor(agents.getFirst(),
                new PermitStore(dir.resolve("permits-anew"), System.out::println),
                new ReleasedPodStore(dir.resolve("released-0")), pod.root, "boot-2", now::get);
        agents.getFirst().remove(GROUP);

        assertThat(booted.tryAdmit(pod.uid)).hasValue(1);

        booted.podTerminated(pod.uid);
        assertThat(booted.tryAdmit(pod.uid)).as("nobody knows of it").isEmpty();
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource(MOUNTS)
    void of_a_group_that_is_gone_what_has_no_votes_ends(Path mount) throws Exception {
        begin(mount);
        awaitStart(0);
        pods.getFirst().reconcile();
        passes(30);
        pods.getFirst().reconcile();

        pods.getFirst().removeGroup(GROUP, true);

        assertThat(
                new PermitStore(dir.resolve("permits-0"), System.out::println).readAll().get(pod.uid).orElseThrow().revoked())
                .isTrue();
    }

    /** After that nothing of it runs any more, whatever its node hears or does not. */
    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource(MOUNTS)
    void once_its_votes_have_run_out_the_others_seal_its_epoch_and_it_never_runs_again(Path mount) throws Exception {
        begin(mount);
        awaitStart(0);
        pods.getFirst().reconcile();
        assertThat(pods.getFirst().startedPods().get(GROUP)).singleElement().returns(pod.uid, PodSupervisor.StartedPod::uid)
                .returns(true, p -> p.permit().hasExpiry());
        var seal = new Assignment(GROUP, "shop/orders-db", KEY, owners(), 1, Optional.empty(), false, 1, Map.of(),
                Set.of());
        Awaitility.await("it has their votes")
                .until(() -> agents.subList(1, 3).stream().allMatch(a -> a.votedFor(GROUP).isPresent()));
        for (var other : agents.subList(1, 3)) {
            other.assign(seal);
            assertThat(other.votedFor(GROUP)).isPresent();
        }

        Awaitility.await("they promise").until(() -> {
            // Again and again: a question may still be on its way.
            passes(30);
            agents.subList(1, 3).forEach(VotingService::sealEpochs);
            return agents.subList(1, 3).stream().allMatch(a -> a.sealedEpoch(GROUP) == 1);
        });

        agents.getFirst().runRound();
        pods.getFirst().reconcile();
        pod.assertFrozen();
        agents.getFirst().assign(seal);
        Awaitility.await("it has ended").until(() -> {
            pods.getFirst().reconcile();
            return !pod.isAlive();
        });
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource(MOUNTS)
    void a_node_that_loses_the_others_halts_its_group_and_goes_on_when_one_is_back(Path mount) throws Exception {
        begin(mount);
        awaitStart(0);
        agents.get(1).close();
        agents.get(2).close();

        passes(8);
        agents.getFirst().runRound();
        pods.getFirst().reconcile();
        pod.assertFrozen();

        start(1, agents.get(1).address().getPort());
        tell(1, 1, false);
        awaitStart(0);
        pods.getFirst().reconcile();
        pod.assertWriting();
        assertThat(pod.isAlive()).isTrue();
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource(MOUNTS)
    void another_node_may_run_the_group_only_once_the_first_has_halted_it(Path mount) throws Exception {
        begin(mount);
        awaitStart(0);
        // It hears the others, and nobody hears it.
        var nowhere = new LinkedHashMap<>(owners());
        nowhere.replaceAll((_, _) -> new InetSocketAddress(InetAddress.getLoopbackAddress(), 9));
        tell(0, 1, true, nowhere);
        tell(1, 2, true);

        passes(8);
        agents.getFirst().runRound();
        pods.getFirst().reconcile();
        pod.assertFrozen();
        agents.get(1).runRound();
        Awaitility.await("the third has answered").until(
                () -> agents.get(1).leaseHolder(GROUP).orElseThrow().lastResponses().containsKey(agents.get(2).self()));
        assertThat(pods.get(1).tryAdmit(pod.uid)).isEmpty();

        passes(2);
        awaitStart(1);
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource(MOUNTS)
    void a_group_runs_on_while_its_agent_starts_anew(Path mount) throws Exception {
        begin(mount);
        awaitStart(0);

        startAnew(0);
        pods.getFirst().reconcile();
        pod.assertWriting();
        tell(0, 1, true);
        pods.getFirst().reconcile();

        pod.assertWriting();
        assertThat(pod.group().isFreezeRequested()).isFalse();
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource(MOUNTS)
    void a_group_that_moves_as_planned_waits_for_no_time(Path mount) throws Exception {
        begin(mount);
        awaitStart(0);
        pods.getFirst().podTerminated(pod.uid);
        tell(0, 2, false);
        tell(1, 2, true);

        pods.getFirst().reconcile();

        Awaitility.await("the others have heard that the first is done").until(() -> {
            agents.getFirst().runRound();
            agents.get(1).runRound();
            return pods.get(1).tryAdmit(pod.uid).isPresent();
        });
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource(MOUNTS)
    void what_another_claim_has_replaced_is_ended(Path mount) throws Exception {
        begin(mount);
        awaitStart(0);

        tell(0, 2, false);

        Awaitility.await("it has ended").until(() -> {
            pods.getFirst().reconcile();
            return !pod.isAlive();
        });
    }

    /** A record was put together again from what is there: it goes on, and is looked after under another epoch. */
    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource(MOUNTS)
    void what_runs_on_under_a_later_epoch_is_not_ended(Path mount) throws Exception {
        begin(mount);
        awaitStart(0);

        tell(0, 2, true);
        pods.getFirst().reconcile();
        pod.assertWriting();

        awaitStart(0);
        passes(7);
        pods.getFirst().reconcile();
        pod.assertWriting();
        assertThat(pods.getFirst().awaitAdmission(pod.uid)).hasValue(2);
    }

    /** By an operator that does not lead any more. */
    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource(MOUNTS)
    void what_is_told_late_changes_nothing(Path mount) throws Exception {
        begin(mount);
        tell(0, 2, true);

        agents.getFirst()
                .assign(new Assignment(GROUP, "shop/orders-db", KEY, owners(), 1, Optional.empty(), false, 0, Map.of(),
                        Set.of(pod.uid)));

        assertThat(agents.getFirst().assignment(GROUP)).map(Assignment::epoch).contains(2L);
        assertThat(pods.getFirst().tryAdmit(pod.uid)).isEmpty();
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource(MOUNTS)
    void a_group_without_a_licence_needs_no_votes(Path mount) throws Exception {
        begin(mount);
        agents.getFirst()
                .assign(new Assignment(GROUP, "shop/orders-db", KEY, owners(), 2, Optional.empty(), false, 0, Map.of(),
                        Set.of(pod.uid)));

        assertThat(pods.getFirst().tryAdmit(pod.uid)).hasValue(2);
        passes(100_000);
        pods.getFirst().reconcile();

        pod.assertWriting();
    }
}
