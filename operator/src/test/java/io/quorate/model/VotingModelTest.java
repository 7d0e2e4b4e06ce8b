package io.quorate.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.sampling.Shard;
import io.quorate.sampling.Tags;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the TLA+ models of the quorum lease, {@code Voting.tla}, {@code Offer.tla} and {@code Handover.tla}, with TLC. */
@Tag(Tags.SHARDED)
class VotingModelTest {

    private static final boolean FULL = Boolean.getBoolean("quorate.full");

    /** The configurations in which the invariants must hold. */
    private static final List<String> HOLDS = List.of("three nodes", "four nodes", "another list of voters",
            "revoked votes",
            "a handover");

    /**
     * The models in which TLC must find a violation, by name. The first three show that failovers and a change of voters
     * are reachable. Each of the others removes a safety rule, to show that the rule is needed.
     */
    private static final Map<String, Model> EXPECTED_VIOLATIONS = new TreeMap<>(Map.ofEntries(
            Map.entry("another node takes over", voting().checking("NeverFollowed")),
            Map.entry("a running group gets new voters", offer().checking("NeverChanged")),
            Map.entry("a holder is left during a handover", handover().checking("NeverLeft")),
            Map.entry("the old voters must seal too", handover().without(List.of("the old voters must seal too"))),
            Map.entry("the old config stays until the permit has changed",
                    handover().without(List.of("the old config stays until the permit has changed"))),
            Map.entry("hold is longer than lock", voting().with("Hold", "2")),
            mutant("silence after a start"), mutant("a seal waits for the last grant"),
            mutant("any seals meet any grants"), mutant("a seal is on disk"),
            mutant("a voter with another disk is another voter"), mutant("nothing new while a grant lasts"),
            mutant("the same again only for the same node"),
            Map.entry("a grant counts from the request", voting().with("Hold", "2").with("Lock", "2")
                    .without(List.of("a grant counts from the request"))),
            Map.entry("a voter that is to seal does not renew",
                    revoked().without(List.of("a voter that is to seal does not renew"))),
            Map.entry("the holder confirms an offer", offer().without(List.of("the holder confirms an offer")))));
    @TempDir
    Path dir;

    private static Map.Entry<String, Model> mutant(String rule) {
        return Map.entry(rule, voting().without(List.of(rule)));
    }

    /** Three nodes, two epochs, one agent restart, and votes that last for one tick. */
    private static Model voting() {
        return new Model("Voting", "SPECIFICATION Spec\nSYMMETRY Symmetry", Map.of("Nodes", "{n1, n2, n3}", "Nobody",
                "Nobody", "Hold", "1", "Lock", "1", "MaxEpoch", "2", "MaxStarts", "1", "Broken", "{}"),
                List.of("AtMostOne", "SealedMeansStopped"));
    }

    /** The voters must seal although the holder keeps asking them. TLC cannot use symmetry for such a liveness property. */
    private static Model revoked() {
        return new Model("Voting", "SPECIFICATION SpecRevoked\nPROPERTY EventuallySealed",
                voting().with("Hold", "2").with("Lock", "2").constants(),
                voting().invariants());
    }

    /** The voters of a running group change: one of three is replaced. */
    private static Model offer() {
        var constants = new HashMap<>(voting().constants());
        constants.putAll(Map.of("Nodes", "{n1, n2, n3, n4}", "MaxEpoch", "1", "MaxStarts", "0", "OldList",
                "{n1, n2, n3}", "NewList", "{n2, n3, n4}"));
        return new Model("Offer", "SPECIFICATION SpecOffer", constants, List.of("EvidenceMeansStopped"));
    }

    /** Two of three voters are replaced under a new epoch. */
    private static Model handover() {
        return new Model("Handover", "SPECIFICATION Spec",
                Map.of("OldList", "{n1, n2, n3}", "NewList", "{n1, n4, n5}", "Broken", "{}"),
                List.of("EvidenceMeansStopped"));
    }

    static List<String> safeModels() { return Shard.select("safe voting models", HOLDS); }

    static List<String> violatedModels() {
        return Shard.select("voting models with a violation", List.copyOf(EXPECTED_VIOLATIONS.keySet()));
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("safeModels")
    void at_most_one_node_runs_the_group(String name) {
        var model = switch (name) {
            case "three nodes" -> FULL ? voting().with("Hold", "2").with("Lock", "2") : voting();
            case "four nodes" -> voting().with("Nodes", "{n1, n2, n3, n4}").with("MaxEpoch", "1");
            case "revoked votes" -> revoked();
            case "a handover" -> handover();
            default -> offer();
        };
        var outcome = Tlc.run(name, model, false, dir);

        assertThat(outcome.violated()).as(outcome.trace()).isEmpty();
        assertThat(outcome.complete()).isTrue();
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("violatedModels")
    void model_checker_finds_the_expected_violation(String name) {
        assertThat(Tlc.run(name, EXPECTED_VIOLATIONS.get(name), true, dir).violated()).isPresent();
    }
}
