package io.quorate.agent.vote;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.voting.Member;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class VotePacketCodecTest {

    private static final String DB = "3f0c9a52-6a1e-4c57-9a3e-0f4d2a6b8c11";
    private static final String MQ = "c1b5f3f0-0b3d-4d07-8f0d-7f6f1c0f9a22";
    private static final Member FROM = new Member("w1", 11);
    private static final VoteMessage.Request ASKS = new VoteMessage.Request(DB, -5, 7, Duration.ofSeconds(10), true);

    private static VotePacketCodec knowing(Map<String, String> keys) {
        return new VotePacketCodec(g -> Optional.ofNullable(keys.get(g)).map(String::getBytes));
    }

    private final VotePacketCodec format = knowing(Map.of(DB, "secret", MQ, "other"));

    private ByteBuffer written(VoteMessage... notes) {
        return format.encode(new VotePacket(FROM, 3, 4, List.of(notes))).getFirst();
    }

    @Test
    void all_notes_arrive_as_they_were_written() {
        var letter = new VotePacket(FROM, 3, 4,
                List.of(ASKS, new VoteMessage.Request(MQ, 6, 1, Duration.ofSeconds(5), false),
                        new VoteMessage.Response(DB, -5, 8, true), new VoteMessage.Response(MQ, 6, 1, false),
                        new VoteMessage.Release(DB, 7)));

        assertThat(format.encode(letter)).singleElement().satisfies(d -> assertThat(format.decode(d)).contains(letter));
    }

    @Test
    void many_notes_are_several_datagrams() {
        var many = format.encode(new VotePacket(FROM, 3, 4, Collections.nCopies(60, ASKS)));

        assertThat(many).hasSize(3).allSatisfy(d -> assertThat(d.remaining()).isLessThanOrEqualTo(1400));
        assertThat(many.stream().mapToInt(d -> format.decode(d).orElseThrow().messages().size()).sum()).isEqualTo(60);
    }

    @Test
    void who_does_not_own_the_group_is_not_heard() {
        var stranger = knowing(Map.of(DB, "guessed", MQ, "other"));
        var letter = stranger.encode(new VotePacket(FROM, 3, 4, List.of(ASKS, new VoteMessage.Release(MQ, 7)))).getFirst();

        assertThat(format.decode(letter).orElseThrow().messages()).containsExactly(new VoteMessage.Release(MQ, 7));
    }

    @Test
    void nobody_speaks_for_another_node() {
        var letter = written(ASKS);
        letter.put(8, (byte) 12);

        assertThat(format.decode(letter)).contains(new VotePacket(new Member("w1", 12), 3, 4, List.of()));
    }

    @Test
    void what_is_cut_off_or_of_another_version_is_nothing() {
        assertThat(format.decode(written(ASKS).limit(60))).isEmpty();
        assertThat(format.decode(written(ASKS).put(0, (byte) 2))).isEmpty();
        assertThat(format.decode(ByteBuffer.allocate(0))).isEmpty();
    }

    @Test
    void groups_that_nobody_told_of_are_left_out() {
        assertThat(knowing(Map.of()).encode(new VotePacket(FROM, 3, 4, List.of(ASKS)))).isEmpty();
        assertThat(knowing(Map.of()).decode(written(ASKS))).contains(new VotePacket(FROM, 3, 4, List.of()));
    }
}
