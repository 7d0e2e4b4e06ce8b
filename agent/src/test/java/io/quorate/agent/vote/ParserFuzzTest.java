package io.quorate.agent.vote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.quorate.agent.ReleasedAgentSamples;
import io.quorate.wire.AssignmentJson;
import io.quorate.wire.Permit;
import io.quorate.wire.SyncRequest;
import io.quorate.wire.SyncResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Feeds the parsers with mutations of the released samples. {@code -Dfuzz.inputs} and {@code -Dfuzz.seed} widen the search. */
class ParserFuzzTest {

    private static final int INPUTS = Integer.getInteger("fuzz.inputs", 10_000);
    /** Matches a JSON string or literal, or an innermost object or array. */
    private static final List<Pattern> VALUES = List.of(Pattern.compile("\"[^\"]*\"|[\\w-]+"),
            Pattern.compile("\\{[^{}]*}"),
            Pattern.compile("\\[[^\\[\\]]*]"), Pattern.compile("(?s).+"));
    private static final List<String> ODD_VALUES = List.of("null", "[]", "[null]", "{}", "{\"1\":null}", "\"\"", "0",
            "-1", "65536", "1e99",
            String.valueOf(Long.MAX_VALUE), String.valueOf(Long.MIN_VALUE), "true");

    private final Random random = new Random(Long.getLong("fuzz.seed", 1));

    static List<Arguments> parsers() {
        var group = ReleasedAgentSamples.groupUid(1);
        return List.of(parser("disk/duties/" + group, AssignmentJson::read),
                parser("disk/state/" + group, VoterStateJson::read),
                parser("permits/" + ReleasedAgentSamples.podUid(1),
                        text -> Permit.parse(text).orElseThrow(IllegalArgumentException::new)),
                parser("sync-request.json", SyncRequest::read),
                parser("sync-response.json", text -> SyncResponse.read(text).assignments()));
    }

    private static Arguments parser(String sample, Function<String, Object> parse) { return arguments(sample, parse); }

    /** Callers report an IllegalArgumentException as bad input. Any other exception is a defect of the parser. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("parsers")
    void damaged_text_is_either_parsed_or_rejected_as_invalid(String name, Function<String, Object> parser)
            throws IOException {
        var sample = sample(name);
        var rejected = 0;
        for (var i = 0; i < INPUTS; i++) {
            var input = random.nextBoolean() ? replaceValue(sample) : damage(replaceValue(sample));
            try {
                assertThat(parser.apply(input)).isNotNull();
            } catch (IllegalArgumentException _) {
                rejected++;
            } catch (RuntimeException e) {
                throw new AssertionError("The parser crashed on " + input, e);
            }
        }
        assertThat(rejected).as("some inputs are rejected, and some are parsed").isStrictlyBetween(0, INPUTS);
    }

    @Test
    void a_damaged_packet_yields_only_messages_that_its_sender_signed() throws IOException {
        var key = sample("packets/key.txt").strip().getBytes(StandardCharsets.UTF_8);
        var codec = new VotePacketCodec((_, _) -> List.of(key));
        var bytes = HexFormat.of().parseHex(sample("packets/two-groups.hex").strip());
        var sent = codec.decode(ByteBuffer.wrap(bytes)).orElseThrow();
        var withMessages = 0;
        for (var i = 0; i < INPUTS; i++) {
            var input = damage(new String(bytes, StandardCharsets.ISO_8859_1)).getBytes(StandardCharsets.ISO_8859_1);
            var received = codec.decode(ByteBuffer.wrap(input)).filter(packet -> !packet.messages().isEmpty());
            if (received.isPresent()) {
                withMessages++;
                assertThat(received.get()).as(HexFormat.of().formatHex(input)).isEqualTo(
                        new VotePacket(sent.sender(), sent.nonce(), sent.echo(), received.get().messages()));
                assertThat(received.get().messages()).isSubsetOf(sent.messages());
            }
        }
        assertThat(withMessages).as("damage to one message leaves the other intact").isPositive();
    }

    /** Replaces one value with an odd one, or with another value of the same text. */
    private String replaceValue(String text) {
        var values = pick(VALUES).matcher(text).results().toList();
        if (values.isEmpty()) {
            return text;
        }
        var target = pick(values);
        return text.substring(0, target.start()) + (random.nextBoolean() ? pick(ODD_VALUES) : pick(values).group())
                + text.substring(target.end());
    }

    /** Truncates the text, or replaces, inserts or deletes one character below 256. */
    private String damage(String text) {
        var position = random.nextInt(text.length());
        var character = Character.toString(random.nextInt(256));
        return text.substring(0, position)
                + pick(List.of("", character + text.substring(position + 1), character + text.substring(position),
                        text.substring(position + 1)));
    }

    private <T> T pick(List<T> choices) { return choices.get(random.nextInt(choices.size())); }

    private static String sample(String name) throws IOException {
        return Files.readString(ReleasedAgentSamples.DIRECTORY.resolve(name));
    }
}
