package io.quorate.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.sampling.Area;
import io.quorate.sampling.Sampler;
import io.quorate.sampling.Tags;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** The votes by which nodes decide who runs a group, searched by a model checker. */
@Tag(Tags.EXTENDED)
class VotingModelTest {

    private static final boolean FULL = Boolean.getBoolean("quorate.full");

    /** What must hold. */
    static final List<String> HOLDS = List.of("three nodes", "four nodes", "another list of voters");

    /** What must be violated, and by which question. */
    private static final Map<String, Model> LOST = new TreeMap<>(Map.ofEntries(
            Map.entry("another node follows", voting().checking("NeverFollowed")),
            Map.entry("a group that runs gets other voters", offer().checking("NeverChanged")),
            Map.entry("a vote counts longer than it is kept", voting().with("Hold", "2")),
            mutant("silence after a start"), mutant("a seal waits for the last grant"),
            mutant("any seals meet any grants"), mutant("a seal is on disk"),
            mutant("a voter with another disk is another voter"), mutant("nothing new while a grant lasts"),
            mutant("the same again only for the same node"),
            Map.entry("a grant counts from the request", voting().with("Hold", "2").with("Lock", "2")
                    .without(List.of("a grant counts from the request"))),
            Map.entry("the holder confirms an offer", offer().without(List.of("the holder confirms an offer")))));
    static final List<String> VIOLATED = List.copyOf(LOST.keySet());

    private static List<String> drawn;

    @TempDir
    Path dir;

    private static Map.Entry<String, Model> mutant(String rule) {
        return Map.entry(rule, voting().without(List.of(rule)));
    }

    /** Three nodes; votes count for a moment, and there are two epochs. */
    private static Model voting() {
        return new Model("Voting", "SPECIFICATION Spec\nSYMMETRY Symmetry", Map.of("Nodes", "{n1, n2, n3}", "Nobody",
                "Nobody", "Hold", "1", "Lock", "1", "MaxEpoch", "2", "MaxStarts", "1", "Broken", "{}"),
                List.of("AtMostOne", "SealedMeansStopped"));
    }

    /** A group that runs changes its voters: one of three leaves, and another comes. */
    private static Model offer() {
        var constants = new HashMap<>(voting().constants());
        constants.putAll(Map.of("Nodes", "{n1, n2, n3, n4}", "MaxEpoch", "1", "MaxStarts", "0", "OldList",
                "{n1, n2, n3}", "NewList", "{n2, n3, n4}"));
        return new Model("Offer", "SPECIFICATION SpecOffer", constants, List.of("EvidenceMeansStopped"));
    }

    @BeforeAll
    static void draw() {
        var questions = Stream.concat(HOLDS.stream(), VIOLATED.stream()).toList();
        drawn = new Sampler<String>(VotingModelTest.class, q -> q, (_, file) -> Area.MODELS.contains(file) || Area.VOTING.contains(file), 3)
                .from(questions);
    }

    @ParameterizedTest
    @FieldSource("HOLDS")
    void at_most_one_node_runs_the_group(String question) {
        var model = switch (question) {
            case "three nodes" -> FULL ? voting().with("Hold", "2").with("Lock", "2") : voting();
            case "four nodes" -> voting().with("Nodes", "{n1, n2, n3, n4}").with("MaxEpoch", "1");
            default -> offer();
        };
        var outcome = run(question, model, false);

        assertThat(outcome.violated()).as(outcome.trace()).isEmpty();
        assertThat(outcome.complete()).isTrue();
    }

    @ParameterizedTest
    @FieldSource("VIOLATED")
    void model_finds_it(String question) {
        assertThat(run(question, LOST.get(question), true).violated()).isPresent();
    }

    private Tlc.Outcome run(String question, Model model, boolean brief) {
        assumeTrue(drawn.contains(question), "another build asks this");
        return Tlc.run(question, model, brief, dir);
    }
}
