package io.quorate.core.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VotingRecordTest {

    private static VotingConfig config(long epoch, String... nodes) {
        return new VotingConfig(epoch, Stream.of(nodes).map(node -> new Member(node, 1)).toList(),
                LeaseTiming.of(Duration.ofSeconds(8)));
    }

    @ParameterizedTest
    @CsvSource({"bc, false", "bd, false", "cd, false", "ab, true", "bcd, true"})
    void a_seal_needs_enough_voters_of_every_config(String sealed, boolean suffices) {
        var voting = new VotingRecord(2, Optional.of(config(2, "a", "b", "d")), Set.of("db-0"),
                List.of(config(1, "a", "b", "c")));

        assertThat(voting.isSealQuorum(voter -> sealed.contains(voter.node()))).isEqualTo(suffices);
    }

    @Test
    void withdrawn_votes_cannot_be_sealed() {
        assertThat(VotingRecord.withdrawn(2).isSealQuorum(_ -> true)).isFalse();
    }
}
