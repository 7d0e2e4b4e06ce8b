package io.quorate.sampling;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SamplerTest {

    private static final List<String> CASES = IntStream.range(0, 400).mapToObj(i -> "rule " + i).toList();
    private static final Sampler<String> DRAW = new Sampler<>(SamplerTest.class, c -> c,
            (c, file) -> file.startsWith(c + "/"),
            30);

    private static Change change(long number, String... files) {
        return new Change(number, Set.of(files), "c0ffee", "decade", " -Dquorate.commit=c0ffee -Dquorate.base=decade");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 10})
    void all_cases_come_within_nineteen_builds_though_not_each_commit_is_built(int stride) {
        var played = LongStream.range(0, Sampler.PARTS).mapToObj(i -> change(339 + i * stride))
                .flatMap(c -> DRAW.from(CASES, c).cases().stream()).toList();
        assertThat(played).containsExactlyInAnyOrderElementsOf(CASES);
    }

    @Test
    void same_commit_same_cases() {
        var change = change(339, CASES.stream().map(c -> c + "/a").toArray(String[]::new));
        assertThat(DRAW.from(CASES, change)).isEqualTo(DRAW.from(CASES, change));
    }

    @Test
    void what_concerns_a_changed_file_is_played_in_every_build() {
        assertThat(LongStream.range(0, Sampler.PARTS).mapToObj(i -> change(i, "rule 17/a", "rule 4/b", "other")))
                .allSatisfy(c -> assertThat(DRAW.from(CASES, c).cases()).contains("rule 17", "rule 4"));
    }

    @Test
    void of_a_change_that_concerns_everything_no_more_is_played_than_the_limit_and_what_is_due() {
        var everything = CASES.stream().map(c -> c + "/a").toArray(String[]::new);
        var due = DRAW.from(CASES, change(339)).cases();
        var drawn = DRAW.from(CASES, change(339, everything));
        assertThat(drawn.cases()).containsAll(due).hasSize(30).doesNotHaveDuplicates();
        assertThat(drawn.line()).contains((30 - due.size()) + " of " + (CASES.size() - due.size()) + " affected");
    }

    @Test
    void the_line_says_how_many_and_how_to_play_the_same_again() {
        assertThat(DRAW.from(List.of("a", "b", "c"), change(0, "a/b")).line()).isEqualTo(
                "SamplerTest runs 1 of 3 cases: 0 due at c0ffee, and 1 affected by the changes since decade."
                        + " To repeat this: mvn -pl core -am verify -Dsurefire.failIfNoSpecifiedTests=false"
                        + " -Dtest=SamplerTest -Dquorate.commit=c0ffee -Dquorate.base=decade");
    }
}
