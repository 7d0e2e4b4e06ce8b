package io.quorate.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.sampling.Shard;
import io.quorate.sampling.Tags;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks {@code Membership.tla}, the model of owners that are selected by label, with TLC. */
@Tag(Tags.SHARDED)
@EnabledIf("isInShard")
class MembershipModelTest {
    private static final Model MODEL = new Model("Membership", "SPECIFICATION Spec",
            Map.of("MaxFaults", "3", "MaxEpoch", "2", "Broken", "{}"),
            List.of("AtMostOne", "UsedNodesAreOwners", "MinorityNeverRecruits", "VotersKeepUp"));

    /** The checks are short, so together they are one case. */
    static boolean isInShard() {
        return !Shard.select("membership models", List.of(MODEL)).isEmpty();
    }

    @Test
    void the_invariants_hold(@TempDir Path dir) {
        var outcome = Tlc.run("membership", MODEL, true, dir);

        assertThat(outcome.violated()).as(outcome.trace()).isEmpty();
        assertThat(outcome.complete()).isTrue();
    }

    @Test
    void a_whole_pool_can_be_replaced(@TempDir Path dir) {
        assertThat(Tlc.run("a new pool", MODEL.checking("NeverRenewed"), true, dir).violated()).isPresent();
    }

    @ParameterizedTest
    @CsvSource({"an owner in use stays, UsedNodesAreOwners", "quorum under the old list, MinorityNeverRecruits",
            "only deleted owners without quorum, MinorityNeverRecruits", "the voters follow first, VotersKeepUp",
            "no agent knows a later epoch, AtMostOne", "compare-and-set, AtMostOne"})
    void each_rule_is_needed(String rule, String invariant, @TempDir Path dir) {
        assertThat(Tlc.run(rule, MODEL.without(List.of(rule)).checking(invariant), true, dir).violated())
                .contains(invariant);
    }
}
