package io.quorate.agent.vote;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import io.quorate.wire.Assignment;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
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

/** A node that votes, and the test in the place of another one that asks it. */
@Timeout(60)
class VotingServiceTest {

    private static final String GROUP = UUID.randomUUID().toString();
    private static final String NAME = "shop/orders-db";
    private static final String KEY = "secret";
    private static final Member ASKS = new Member("w2", 2);

    @TempDir
    Path dir;

    private final AtomicReference<Duration> now = new AtomicReference<>(Duration.ofMinutes(1));
    private final VotePacketCodec format = new VotePacketCodec(_ -> Optional.of(KEY.getBytes(StandardCharsets.UTF_8)));

    @Test
    void what_was_recorded_and_is_sent_again_gets_no_vote() throws IOException {
        var here = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (var channel = DatagramChannel.open().bind(here);
                var agent = new VotingService(VoterStateStore.open(dir, "w1"), now::get, here)) {
            agent.assign(new Assignment(GROUP, NAME, KEY, Map.of(ASKS, (InetSocketAddress) channel.getLocalAddress()), 1,
                    Optional.empty(), false, 0, Map.of(), Set.of()));

            var stranger = ask(channel, agent, question(0));
            assertThat(yes(stranger)).as("it has never heard of the voter").isFalse();
            var recorded = question(stranger.nonce());
            assertThat(yes(ask(channel, agent, recorded))).isTrue();

            now.set(now.get().plusSeconds(10));
            assertThat(yes(ask(channel, agent, recorded))).isFalse();
        }
    }

    @Test
    void who_is_told_of_a_group_again_has_no_vote_on_epochs_that_it_may_have_forgotten() throws IOException {
        var here = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (var channel = DatagramChannel.open().bind(here);
                var agent = new VotingService(VoterStateStore.open(dir, "w1"), now::get, here)) {
            agent.assign(new Assignment(GROUP, NAME, KEY, Map.of(ASKS, (InetSocketAddress) channel.getLocalAddress()), 2,
                    Optional.empty(), false, 0, Map.of(), Set.of()));

            var mark = ask(channel, agent, question(0)).nonce();
            assertThat(yes(ask(channel, agent, question(mark)))).isFalse();
        }
    }

    /** Else a second passes, and those that are not asked before their node is lost know nothing of the loss. */
    @Test
    void all_vote_in_the_first_round_for_a_node_that_they_have_never_heard_of() throws IOException {
        var here = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (var runs = new VotingService(VoterStateStore.open(dir.resolve("w1"), "w1"), now::get, here);
                var one = new VotingService(VoterStateStore.open(dir.resolve("w2"), "w2"), now::get, here);
                var other = new VotingService(VoterStateStore.open(dir.resolve("w3"), "w3"), now::get, here)) {
            var all = List.of(runs, one, other);
            var owners = all.stream().collect(Collectors.toMap(VotingService::self, VotingService::address));
            for (var agent : all) {
                agent.assign(
                        new Assignment(GROUP, NAME, KEY, owners, 1,
                                Optional.of(new VotingConfig(1, List.copyOf(owners.keySet()),
                                        LeaseTiming.of(Duration.ofSeconds(8)))).filter(_ -> agent == runs),
                                false, 0, Map.of(),
                                Set.of()));
            }

            runs.runRound();

            Awaitility.await().until(() -> runs.leaseHolder(GROUP).orElseThrow().expiresAt().isPositive());
            Awaitility.await().until(() -> one.votedFor(GROUP).isPresent() && other.votedFor(GROUP).isPresent());
        }
    }

    @Test
    void whose_vote_is_free_promises_it_to_nobody_when_it_is_told_to() throws IOException {
        var here = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (var agent = new VotingService(VoterStateStore.open(dir, "w1"), now::get, here)) {
            agent.assign(new Assignment(GROUP, NAME, KEY, Map.of(), 1, Optional.empty(), false, 0, Map.of(), Set.of()));
            agent.assign(new Assignment(GROUP, NAME, KEY, Map.of(), 1, Optional.empty(), false, 1, Map.of(), Set.of()));
            agent.sealEpochs();

            assertThat(agent.sealedEpoch(GROUP)).isEqualTo(1);
        }
    }

    private ByteBuffer question(long repeats) {
        return format.encode(new VotePacket(ASKS, 7, repeats,
                List.of(new VoteMessage.Request(GROUP, repeats, 1, Duration.ofSeconds(10), true)))).getFirst();
    }

    private VotePacket ask(DatagramChannel channel, VotingService agent, ByteBuffer question) throws IOException {
        channel.send(question.duplicate(), agent.address());
        var answer = ByteBuffer.allocate(VotePacketCodec.MAX_DATAGRAM_BYTES);
        channel.receive(answer);
        return format.decode(answer.flip()).orElseThrow();
    }

    private static boolean yes(VotePacket answer) { return ((VoteMessage.Response) answer.messages().getFirst()).granted(); }
}
