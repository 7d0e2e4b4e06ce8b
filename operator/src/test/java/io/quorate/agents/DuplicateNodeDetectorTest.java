package io.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.voting.Member;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DuplicateNodeDetectorTest {

    private Duration now = Duration.ZERO;
    private final DuplicateNodeDetector detector = new DuplicateNodeDetector(() -> now);

    /**
     * Each letter is a sync of one agent, 8 s after the previous sync; agent r runs a pod. The outcome of each sync is
     * no duplicate (.), a duplicate that is preferred (+), or a duplicate that is rejected (-).
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            one replaces the other,                aabbb,     .....
            both live,                             ababab,    ..+-+-
            a new operator hears the idle one first, ararar, ..-+-+
            the first is switched off,             ababbbbb,  ..+---..
            the second is switched off,            ababaaaa,  ..+-+++.
            one that was replaced long ago is back, abbbbbaba, .......+-
            """)
    void preferred_agent_represents_the_node_for_as_long_as_it_syncs(String situation, String syncs, String expected) {
        var outcomes = new StringBuilder();
        syncs.chars().forEach(agent -> {
            now = now.plusSeconds(8);
            outcomes.append(detector.recordSync(new Member("w1", agent), "10.0.0." + agent, agent == 'r')
                    .map(c -> c.preferred() ? "+" : "-")
                    .orElse("."));
        });

        assertThat(outcomes).as(situation).hasToString(expected);
    }
}
