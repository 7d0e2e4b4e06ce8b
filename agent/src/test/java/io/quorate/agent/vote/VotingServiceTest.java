package io.quorate.agent.vote;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import io.quorate.wire.Assignment;
import io.quorate.wire.PairKey;
import io.quorate.wire.ReachabilityProbe;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The test acts as a peer that requests votes over a loopback UDP socket. */
@Timeout(60)
class VotingServiceTest {

    private static final String GROUP = UUID.randomUUID().toString();
    private static final String NAME = "shop/orders-db";
    private static final String KEY = "secret";
    private static final String GROUP_KEY = "shared";
    private static final Member REQUESTER = new Member("w2", 2);

    @TempDir
    Path dir;

    private final AtomicReference<Duration> now = new AtomicReference<>(Duration.ofMinutes(1));
    private final VotePacketCodec codec = new VotePacketCodec((_, _) -> List.of(KEY.getBytes(StandardCharsets.UTF_8)));

    @Test
    void a_replayed_request_is_not_granted() throws IOException {
        var loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (var channel = DatagramChannel.open().bind(loopback);
                var service = new VotingService(VoterStateStore.open(dir, "w1"), now::get, loopback)) {
            service.assign(new Assignment(GROUP, NAME, KEY,
                    Map.of(REQUESTER, (InetSocketAddress) channel.getLocalAddress()), 1,
                    Optional.empty(), false, 0, Map.of(), Set.of()));

            var firstContact = exchange(channel, service, request(0));
            assertThat(isGranted(firstContact)).as("the request does not echo the voter's nonce").isFalse();
            var recorded = request(firstContact.nonce());
            assertThat(isGranted(exchange(channel, service, recorded))).isTrue();

            now.set(now.get().plusSeconds(10));
            assertThat(isGranted(exchange(channel, service, recorded))).isFalse();
        }
    }

    @Test
    void a_voter_without_state_refuses_epochs_before_its_first_assignment() throws IOException {
        var loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (var channel = DatagramChannel.open().bind(loopback);
                var service = new VotingService(VoterStateStore.open(dir, "w1"), now::get, loopback)) {
            service.assign(new Assignment(GROUP, NAME, KEY,
                    Map.of(REQUESTER, (InetSocketAddress) channel.getLocalAddress()), 2,
                    Optional.empty(), false, 0, Map.of(), Set.of()));

            var nonce = exchange(channel, service, request(0)).nonce();
            assertThat(isGranted(exchange(channel, service, request(nonce)))).isFalse();
        }
    }

    /** Otherwise a second is lost, and a peer that has not voted yet would not notice the failure of the active node. */
    @Test
    void all_peers_vote_in_the_first_round_on_first_contact() throws IOException {
        var loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (var active = new VotingService(VoterStateStore.open(dir.resolve("w1"), "w1"), now::get, loopback);
                var peer1 = new VotingService(VoterStateStore.open(dir.resolve("w2"), "w2"), now::get, loopback);
                var peer2 = new VotingService(VoterStateStore.open(dir.resolve("w3"), "w3"), now::get, loopback)) {
            var all = List.of(active, peer1, peer2);
            var peers = all.stream().collect(Collectors.toMap(VotingService::self, VotingService::address));
            for (var service : all) {
                service.assign(
                        new Assignment(GROUP, NAME, KEY, peers, 1,
                                Optional.of(new VotingConfig(1, List.copyOf(peers.keySet()),
                                        LeaseTiming.of(Duration.ofSeconds(8)))).filter(_ -> service == active),
                                false, 0, Map.of(),
                                Set.of()));
            }

            active.runRound();

            Awaitility.await().until(() -> active.leaseHolder(GROUP).orElseThrow().expiresAt().isPositive());
            Awaitility.await().until(() -> peer1.votedFor(GROUP).isPresent() && peer2.votedFor(GROUP).isPresent());
        }
    }

    @Test
    void missing_votes_are_requested_between_rounds() throws IOException {
        var loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (var active = new VotingService(VoterStateStore.open(dir.resolve("w1"), "w1"), now::get, loopback);
                var peer1 = new VotingService(VoterStateStore.open(dir.resolve("w2"), "w2"), now::get, loopback);
                var peer2 = new VotingService(VoterStateStore.open(dir.resolve("w3"), "w3"), now::get, loopback)) {
            var all = List.of(active, peer1, peer2);
            var peers = all.stream().collect(Collectors.toMap(VotingService::self, VotingService::address));
            var config = new VotingConfig(1, List.copyOf(peers.keySet()), LeaseTiming.of(Duration.ofSeconds(8)));
            for (var service : all) {
                service.assign(new Assignment(GROUP, NAME, KEY, peers, 1,
                        Optional.of(config).filter(_ -> service == active), false, 0,
                        Map.of(), Set.of()));
            }
            assertThat(all).filteredOn(VotingService::lacksVotes).containsExactly(active);

            active.requestMissingVotes();
            Awaitility.await().until(() -> !active.lacksVotes() && peer1.votedFor(GROUP).isPresent());

            now.set(now.get().plusSeconds(1));
            assertThat(active.lacksVotes()).isFalse();
            now.set(now.get().plusSeconds(1));
            assertThat(active.lacksVotes()).isTrue();
            assertThat(active.hasLapsingVotes()).isTrue();
            assertThat(peer1.hasLapsingVotes()).isFalse();
            now.set(now.get().plusSeconds(2));
            assertThat(peer1.hasLapsingVotes()).isTrue();
        }
    }

    @Test
    void a_free_vote_is_sealed_on_request() throws IOException {
        var loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (var service = new VotingService(VoterStateStore.open(dir, "w1"), now::get, loopback)) {
            service.assign(
                    new Assignment(GROUP, NAME, KEY, Map.of(), 1, Optional.empty(), false, 0, Map.of(), Set.of()));
            service.assign(
                    new Assignment(GROUP, NAME, KEY, Map.of(), 1, Optional.empty(), false, 1, Map.of(), Set.of()));
            service.sealEpochs();

            assertThat(service.sealedEpoch(GROUP)).isEqualTo(1);
        }
    }

    @Test
    void a_vote_that_is_to_be_sealed_is_not_renewed_but_keeps_its_lock() throws IOException {
        var loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (var channel = DatagramChannel.open().bind(loopback);
                var service = new VotingService(VoterStateStore.open(dir, "w1"), now::get, loopback)) {
            var peers = Map.of(REQUESTER, (InetSocketAddress) channel.getLocalAddress());
            service.assign(new Assignment(GROUP, NAME, KEY, peers, 1, Optional.empty(), false, 0, Map.of(), Set.of()));
            var nonce = exchange(channel, service, request(0)).nonce();
            assertThat(isGranted(exchange(channel, service, request(nonce)))).isTrue();

            service.assign(new Assignment(GROUP, NAME, KEY, peers, 1, Optional.empty(), false, 1, Map.of(), Set.of()));
            assertThat(isGranted(exchange(channel, service, request(nonce)))).isFalse();
            service.sealEpochs();
            assertThat(service.sealedEpoch(GROUP)).as("while the last grant lasts").isZero();

            now.set(now.get().plusSeconds(10));
            service.sealEpochs();
            assertThat(service.sealedEpoch(GROUP)).isEqualTo(1);
        }
    }

    @Test
    void an_assignment_with_an_older_epoch_is_ignored() throws IOException {
        var loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (var service = new VotingService(VoterStateStore.open(dir, "w1"), now::get, loopback)) {
            service.assign(
                    new Assignment(GROUP, NAME, KEY, Map.of(), 2, Optional.empty(), false, 0, Map.of(), Set.of()));
            service.assign(
                    new Assignment(GROUP, NAME, KEY, Map.of(), 1, Optional.empty(), false, 0, Map.of(), Set.of()));

            assertThat(service.assignment(GROUP)).map(Assignment::epoch).contains(2L);
        }
    }

    @Test
    void a_handover_to_an_agent_without_pair_keys_is_announced() throws IOException {
        var loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (var channel = DatagramChannel.open().bind(loopback);
                var service = new VotingService(VoterStateStore.open(dir, "w1"), now::get, loopback);
                var next = FileChannel.open(dir.resolve("next"), StandardOpenOption.WRITE);
                var nextPairKeys = FileChannel.open(dir.resolve("next-pair-keys"), StandardOpenOption.WRITE)) {
            service.assign(withPairKey(channel));
            next.lock();
            try (var _ = nextPairKeys.lock()) {
                service.announceRollback();
            }
            assertThat(exchange(channel, service, request(0)).messages()).as("a current successor needs no notice")
                    .singleElement().isInstanceOf(VoteMessage.Response.class);

            service.announceRollback();

            assertThat(receive(channel).messages()).containsExactly(new VoteMessage.Rollback(GROUP));
        }
    }

    @Test
    void the_group_key_counts_only_after_a_fresh_rollback_notice() throws IOException {
        var loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        var oldAgent = new VotePacketCodec((_, _) -> List.of(GROUP_KEY.getBytes(StandardCharsets.UTF_8)));
        try (var channel = DatagramChannel.open().bind(loopback);
                var service = new VotingService(VoterStateStore.open(dir, "w1"), now::get, loopback)) {
            service.assign(withPairKey(channel));
            var nonce = exchange(channel, service, request(0)).nonce();

            channel.send(rollbackNotice(nonce - 2), service.address());
            channel.send(request(0), service.address());
            assertThat(oldAgent.decode(receiveDatagram(channel)).orElseThrow().messages()).isEmpty();

            channel.send(rollbackNotice(nonce), service.address());
            channel.send(request(oldAgent, nonce), service.address());
            assertThat(isGranted(oldAgent.decode(receiveDatagram(channel)).orElseThrow())).isTrue();
        }
    }

    @Test
    void a_reachability_probe_is_answered() throws IOException {
        var loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (var channel = DatagramChannel.open().bind(loopback);
                var service = new VotingService(VoterStateStore.open(dir, "w1"), now::get, loopback)) {
            channel.send(new ReachabilityProbe(1).reply(), service.address());
            channel.send(new ReachabilityProbe(2).request(), service.address());

            assertThat(receiveDatagram(channel)).isEqualTo(new ReachabilityProbe(2).reply());
        }
    }

    private static Assignment withPairKey(DatagramChannel peer) throws IOException {
        return new Assignment(GROUP, NAME, GROUP_KEY, Map.of(REQUESTER, (InetSocketAddress) peer.getLocalAddress()), 1,
                Optional.empty(), false, 0, Map.of(), Set.of(), Map.of(REQUESTER, new PairKey(KEY, true)));
    }

    private ByteBuffer rollbackNotice(long echo) {
        return codec.encode(new VotePacket(REQUESTER, 7, echo, List.of(new VoteMessage.Rollback(GROUP))), REQUESTER)
                .getFirst();
    }

    private ByteBuffer request(long echo) { return request(codec, echo); }

    private static ByteBuffer request(VotePacketCodec signer, long echo) {
        return signer
                .encode(new VotePacket(REQUESTER, 7, echo,
                        List.of(new VoteMessage.Request(GROUP, echo, 1, Duration.ofSeconds(10), true))), REQUESTER)
                .getFirst();
    }

    private VotePacket exchange(DatagramChannel channel, VotingService service, ByteBuffer request) throws IOException {
        channel.send(request.duplicate(), service.address());
        return receive(channel);
    }

    private VotePacket receive(DatagramChannel channel) throws IOException {
        return codec.decode(receiveDatagram(channel)).orElseThrow();
    }

    private static ByteBuffer receiveDatagram(DatagramChannel channel) throws IOException {
        var datagram = ByteBuffer.allocate(VotePacketCodec.MAX_DATAGRAM_BYTES);
        channel.receive(datagram);
        return datagram.flip();
    }

    private static boolean isGranted(VotePacket response) {
        return ((VoteMessage.Response) response.messages().getFirst()).granted();
    }
}
