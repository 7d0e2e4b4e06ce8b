package io.quorate.core.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Given;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No agent has synced, and the previous config has the voters n1 to n4. */
class VoterSelectionTest {

    private static final VotingConfig PREVIOUS = new VotingConfig(1,
            Stream.of(1, 2, 3, 4).map(n -> new Member("n" + n, n)).toList(), LeaseTiming.of(LeaseTiming.DEFAULT_HOLD));

    private static Optional<VotingConfig> freshConfig(String group) {
        var declared = Given.of("group: {" + group + "}").declared();
        return VoterSelection.freshConfig(declared, GroupRecord.EMPTY.withOwners(declared.nodes()), Map.of(),
                Optional.of(PREVIOUS), PREVIOUS.timing());
    }

    @Test
    void owners_keep_their_identities_from_the_previous_config() {
        assertThat(freshConfig("nodes: [n1, n2, n3, n4]").map(VotingConfig::voters)).contains(PREVIOUS.voters());
    }

    @ParameterizedTest
    @ValueSource(strings = {"nodes: [n1, n2]", "nodes: [n1, n2, n3, n5]", "nodes: [n1, n2, n3], onLoss: Freeze",
            "nodes: [n1, n2, n3, n4], witness: ControlPlane"})
    void group_runs_without_votes_unless_a_majority_of_known_agents_decides(String group) {
        assertThat(freshConfig(group)).isEmpty();
    }
}
