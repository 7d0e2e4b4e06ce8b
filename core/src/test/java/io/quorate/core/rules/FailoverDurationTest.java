package io.quorate.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Given;
import io.quorate.core.owners.Situation;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailoverDurationTest {
    /** The claim was released 2 s ago. An empty result means that the beginning is unknown. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            silent 21s           | granted: 11s | 12
            unproven 3s, overdue | granted: 50s | 51
            silent 21s           | granted: 0s  | 21
            silent 21s           | epoch: 2     | 21
            unproven 3s, overdue | epoch: 2     |
            """)
    void a_failover_counts_from_the_last_vote_or_else_from_the_last_heartbeat(String node, String report,
            Long secondsAgo) {
        var state = Given.of("""
                group: {nodes: [n1, n2, n3]}
                nodes: {n1: "%s"}
                record: {epoch: 2, since: 2s, claim: released n1 because NodeSilent, votes: [db-0]}
                reports:
                - {ago: 1s, from: n2 and n3, vote: free, sealed: 2, %s}
                """.formatted(node, report));

        assertThat(Starting.times(Situation.of(state)).heard())
                .isEqualTo(Optional.ofNullable(secondsAgo).map(state.now()::minusSeconds));
    }
}
