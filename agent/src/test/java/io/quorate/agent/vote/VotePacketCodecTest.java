package io.quorate.agent.vote;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.voting.Member;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class VotePacketCodecTest {

    private static final String DB = "3f0c9a52-6a1e-4c57-9a3e-0f4d2a6b8c11";
    private static final String MQ = "c1b5f3f0-0b3d-4d07-8f0d-7f6f1c0f9a22";
    private static final Member SENDER = new Member("w1", 11);
    private static final Member RECEIVER = new Member("w2", 22);
    private static final VoteMessage.Request REQUEST = new VoteMessage.Request(DB, -5, 7, Duration.ofSeconds(10), true);

    private static VotePacketCodec codecWithKeys(Map<String, String> keys) {
        return new VotePacketCodec((g, _) -> Optional.ofNullable(keys.get(g)).map(String::getBytes).stream().toList());
    }

    private final VotePacketCodec codec = codecWithKeys(Map.of(DB, "secret", MQ, "other"));

    private ByteBuffer encode(VoteMessage... messages) {
        return codec.encode(new VotePacket(SENDER, 3, 4, List.of(messages)), RECEIVER).getFirst();
    }

    @Test
    void all_message_types_survive_a_round_trip() {
        var packet = new VotePacket(SENDER, 3, 4,
                List.of(REQUEST, new VoteMessage.Request(MQ, 6, 1, Duration.ofSeconds(5), false),
                        new VoteMessage.Response(DB, -5, 8, true), new VoteMessage.Response(MQ, 6, 1, false),
                        new VoteMessage.Release(DB, 7), new VoteMessage.Rollback(DB)));

        assertThat(codec.encode(packet, RECEIVER)).singleElement()
                .satisfies(d -> assertThat(codec.decode(d)).contains(packet));
    }

    @Test
    void many_messages_are_split_into_several_datagrams() {
        var datagrams = codec.encode(new VotePacket(SENDER, 3, 4, Collections.nCopies(60, REQUEST)), RECEIVER);

        assertThat(datagrams).hasSize(3).allSatisfy(d -> assertThat(d.remaining()).isLessThanOrEqualTo(1200));
        assertThat(datagrams.stream().mapToInt(d -> codec.decode(d).orElseThrow().messages().size()).sum())
                .isEqualTo(60);
    }

    @Test
    void a_message_signed_with_the_wrong_key_is_dropped() {
        var wrongKey = codecWithKeys(Map.of(DB, "guessed", MQ, "other"));
        var packet = wrongKey
                .encode(new VotePacket(SENDER, 3, 4, List.of(REQUEST, new VoteMessage.Release(MQ, 7))), RECEIVER)
                .getFirst();

        assertThat(codec.decode(packet).orElseThrow().messages()).containsExactly(new VoteMessage.Release(MQ, 7));
    }

    @Test
    void a_changed_sender_invalidates_the_hmac() {
        var packet = encode(REQUEST);
        packet.put(8, (byte) 12);

        assertThat(codec.decode(packet)).contains(new VotePacket(new Member("w1", 12), 3, 4, List.of()));
    }

    @Test
    void a_truncated_datagram_or_another_version_is_dropped() {
        assertThat(codec.decode(encode(REQUEST).limit(60))).isEmpty();
        assertThat(codec.decode(encode(REQUEST).put(0, (byte) 2))).isEmpty();
        assertThat(codec.decode(ByteBuffer.allocate(0))).isEmpty();
    }

    @Test
    void messages_of_unknown_groups_are_dropped() {
        assertThat(codecWithKeys(Map.of()).encode(new VotePacket(SENDER, 3, 4, List.of(REQUEST)), RECEIVER)).isEmpty();
        assertThat(codecWithKeys(Map.of()).decode(encode(REQUEST))).contains(new VotePacket(SENDER, 3, 4, List.of()));
    }

    /** The expected bytes follow the table in the codec's documentation. The HMACs were computed with Python's hmac module. */
    @Test
    void the_bytes_match_the_documented_layout() {
        var datagram = encode(REQUEST, new VoteMessage.Response(DB, -5, 8, false), new VoteMessage.Release(DB, 7));
        var bytes = new byte[datagram.remaining()];
        datagram.get(bytes);

        assertThat(HexFormat.of().formatHex(bytes)).isEqualTo("""
                01 000000000000000b 0000000000000003 0000000000000004 02 7731
                3f0c9a526a1e4c579a3e0f4d2a6b8c11 00 01 fffffffffffffffb 0000000000000007 0000000000002710
                dcae2dbdba909336bab69430fb74a4a2
                3f0c9a526a1e4c579a3e0f4d2a6b8c11 01 00 fffffffffffffffb 0000000000000008 0000000000000000
                247c0b5d45b85dbea3a21fa66e9603e5
                3f0c9a526a1e4c579a3e0f4d2a6b8c11 02 01 0000000000000000 0000000000000007 0000000000000000
                8300a3c741ca06119ed4bc524056b278
                """.replaceAll("\\s", ""));
    }

    @Test
    void a_changed_echo_or_epoch_invalidates_the_hmac() {
        var lastByteOfEcho = 24;
        var lastByteOfEpoch = 28 + 33;

        assertThat(codec.decode(encode(REQUEST).put(lastByteOfEcho, (byte) 5)))
                .contains(new VotePacket(SENDER, 3, 5, List.of()));
        assertThat(codec.decode(encode(REQUEST).put(lastByteOfEpoch, (byte) 8)))
                .contains(new VotePacket(SENDER, 3, 4, List.of()));
    }
}
