package io.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.voting.Member;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DuplicateNodeDetectorTest {

    private Duration now = Duration.ZERO;
    private final DuplicateNodeDetector namesakes = new DuplicateNodeDetector(() -> now);

    /** Agents ask, 8 s apart; r runs a group. Each is alone (.), speaks beside another (+), or is refused (-). */
    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            one replaces the other,                aabbb,     .....
            both live,                             ababab,    ..+-+-
            a new operator hears the idle one first, ararar, ..-+-+
            the first is switched off,             ababbbbb,  ..+---..
            the second is switched off,            ababaaaa,  ..+-+++.
            one that was replaced long ago is back, abbbbbaba, .......+-
            """)
    void one_of_them_speaks_for_as_long_as_it_asks(String situation, String asking, String heard) {
        var answers = new StringBuilder();
        asking.chars().forEach(agent -> {
            now = now.plusSeconds(8);
            answers.append(namesakes.recordSync(new Member("w1", agent), "10.0.0." + agent, agent == 'r')
                    .map(c -> c.preferred() ? "+" : "-")
                    .orElse("."));
        });

        assertThat(answers).as(situation).hasToString(heard);
    }
}
