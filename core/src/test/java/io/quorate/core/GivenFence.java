package io.quorate.core;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.core.fence.FenceRateLimit;
import io.quorate.core.fence.FenceState;
import io.quorate.core.fence.FenceState.Answer;
import io.quorate.core.fence.FenceState.Attempt;
import io.quorate.core.fence.FenceState.Method;
import io.quorate.core.fence.FenceState.Presence;
import io.quorate.core.fence.FenceState.Result;
import io.quorate.core.fence.FenceState.Word;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Reads how it stands with a fence. What is not said is as it mostly is: the node is silent, a group waits for it, it can
 * be fenced by {@code ipmi} twice and then by {@code pdu}, and nobody has begun.
 */
public final class GivenFence {

    private static final Set<String> KEYS = Set.of("node", "urgent", "awaited", "known", "attested", "refuted",
            "refused",
            "other", "begun",
            "beside", "served", "attempts", "methods", "answer", "tainted");
    private static final List<String> METHODS = List.of("ipmi 2 times for 60s", "pdu 1 times for 120s");

    private GivenFence() {}

    /** Whether the situation is that of a fence, and not of a group. */
    static boolean told(JsonNode root) {
        return root.has("fence");
    }

    static FenceState read(JsonNode root) {
        Given.only(root, Set.of("story", "proves", "fence"));
        return fence(root.path("fence"));
    }

    /** What a situation says under {@code fence}, from a text block. */
    public static FenceState of(String text) {
        return fence(Given.tree(text));
    }

    /** {@code attested: alice 41s ago}, then {@code , renewed since}; {@code begun: 3 of 10}, which is nodes of its zone whose fence began just now. */
    private static FenceState fence(JsonNode fence) {
        Given.only(fence, KEYS);
        var methods = fence.has("methods") ? Given.texts(fence.path("methods")) : METHODS;
        return new FenceState(Given.NOW, text(fence, "refuted"),
                fence.path("refused").asBoolean(), text(fence, "attested").map(GivenFence::word),
                fence.path("urgent").asBoolean(), fence.path("awaited").asBoolean(true),
                Given.span(fence.path("known").asText("20s")),
                GivenGroup.constant(Presence.class, fence.path("node").asText("silent")), text(fence, "other"),
                text(fence, "begun").flatMap(GivenFence::brake), Given.texts(fence.path("beside")),
                text(fence, "served").map(GivenFence::attempt),
                Given.texts(fence.path("attempts")).stream().map(GivenFence::attempt).toList(),
                methods.stream().map(GivenFence::method).toList(), answer(fence.path("answer").asText("none")),
                text(fence, "tainted"),
                Given.DOWN_AFTER);
    }

    private static Optional<String> text(JsonNode fence, String key) {
        return Optional.ofNullable(fence.get(key)).map(JsonNode::asText);
    }

    private static Word word(String text) {
        var words = text.split(" ");
        return new Word(words[0], Given.span(words[1]), "", text.endsWith(", renewed since"));
    }

    private static Optional<String> brake(String text) {
        var numbers = text.split(" of ");
        Map<String, Duration> begun = IntStream.range(0, Integer.parseInt(numbers[0])).boxed()
                .collect(Collectors.toMap(i -> "other-" + i, Duration::ofSeconds));
        return FenceRateLimit.of("n1", "zone a", Integer.parseInt(numbers[1]), 30, begun, List.of());
    }

    private static Method method(String text) {
        var words = text.split(" ");
        return new Method(words[0], Integer.parseInt(words[1]), Given.span(words[4]));
    }

    /** {@code none}, {@code waiting}, {@code running}, {@code succeeded}, {@code MachineGone} or {@code failed}, then {@code : MESSAGE}. */
    private static Answer answer(String text) {
        var parts = text.split(": ", 2);
        return new Answer(GivenGroup.constant(Answer.Kind.class, parts[0]),
                parts.length > 1 ? parts[1] : "");
    }

    /** {@code ipmi 1 Running for 59s} or {@code ipmi 1 Failed 200s ago}, then {@code : MESSAGE}. */
    public static Attempt attempt(String text) {
        var parts = text.split(": ", 2);
        var words = parts[0].split(" ");
        var result = Result.valueOf(words[2]);
        var over = result != Result.Running;
        var lasting = Given.span(words[over ? 3 : 4]);
        var last = Given.NOW.minus(lasting);
        return new Attempt(words[0], Integer.parseInt(words[1]), over ? last.minusSeconds(60) : last,
                Optional.of(last).filter(_ -> over), result, parts.length > 1 ? parts[1] : "", List.of(), lasting);
    }
}
