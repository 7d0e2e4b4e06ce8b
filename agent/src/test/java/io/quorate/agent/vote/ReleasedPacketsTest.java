package io.quorate.agent.vote;

import static io.quorate.agent.ReleasedAgentSamples.WORKER_2;
import static io.quorate.agent.ReleasedAgentSamples.groupUid;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.quorate.agent.ReleasedAgentSamples;
import io.quorate.core.voting.Member;
import io.quorate.wire.ReachabilityProbe;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that this agent and a released one accept each other's signed vote packets, as a rolling update requires. */
class ReleasedPacketsTest {

    static List<Arguments> packets() {
        var lock = Duration.ofSeconds(10);
        var request = new VoteMessage.Request(groupUid(1), -5, 7, lock, true);
        return List.of(arguments("request", List.of(request)),
                arguments("pre-vote", List.of(new VoteMessage.Request(groupUid(1), 6, 7, lock, false))),
                arguments("granted", List.of(new VoteMessage.Response(groupUid(1), -5, 7, true))),
                arguments("denied", List.of(new VoteMessage.Response(groupUid(1), 6, 8, false))),
                arguments("release", List.of(new VoteMessage.Release(groupUid(1), 7))),
                arguments("two-groups", List.of(request, new VoteMessage.Release(groupUid(2), 9))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("packets")
    void a_packet_is_decoded_completely_and_encoded_identically(String name, List<VoteMessage> messages)
            throws IOException {
        var codec = codec(sample("key.txt"));
        var bytes = HexFormat.of().parseHex(sample(name + ".hex"));
        var packet = new VotePacket(WORKER_2, 3, 4, messages);

        assertThat(codec.decode(ByteBuffer.wrap(bytes))).contains(packet);
        assertThat(codec.encode(packet, new Member("worker-1", 1))).containsExactly(ByteBuffer.wrap(bytes));
    }

    @ParameterizedTest
    @ValueSource(strings = {"pair-key-2", "test-key"})
    void a_rollback_notice_with_two_keys_is_accepted_with_either_and_encoded_identically(String key)
            throws IOException {
        var packet = new VotePacket(WORKER_2, 3, 4, List.of(new VoteMessage.Rollback(groupUid(1))));

        assertThat(codec(key).decode(datagram("rollback-with-two-keys"))).contains(packet);
        assertThat(codec("pair-key-2", "test-key").encode(packet, ReleasedAgentSamples.WORKER_1))
                .containsExactly(datagram("rollback-with-two-keys"));
    }

    @Test
    void a_reachability_probe_is_sent_and_answered_identically() throws IOException {
        assertThat(new ReachabilityProbe(42).request()).isEqualTo(datagram("probe-request"));
        assertThat(ReachabilityProbe.read(datagram("probe-request")).map(ReachabilityProbe::reply))
                .contains(datagram("probe-reply"));
    }

    private static VotePacketCodec codec(String... keys) {
        return new VotePacketCodec((_, _) -> Stream.of(keys).map(key -> key.getBytes(StandardCharsets.UTF_8)).toList());
    }

    private static ByteBuffer datagram(String name) throws IOException {
        var file = ReleasedAgentSamples.WITH_PAIR_KEYS.resolve("packets").resolve(name + ".hex");
        return ByteBuffer.wrap(HexFormat.of().parseHex(Files.readString(file).strip()));
    }

    private static String sample(String name) throws IOException {
        return Files.readString(ReleasedAgentSamples.DIRECTORY.resolve("packets").resolve(name)).strip();
    }
}
