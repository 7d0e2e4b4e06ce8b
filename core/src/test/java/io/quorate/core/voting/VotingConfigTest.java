package io.quorate.core.voting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VotingConfigTest {

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5, 6, 7})
    void any_that_grant_and_any_that_seal_have_a_voter_in_common(int all) {
        var voters = voters(all);
        var licence = licence(voters);
        var grant = fewest(n -> licence.isMajority(voters.subList(0, n)));
        var seal = fewest(n -> licence.isSealQuorum(voters.subList(0, n)));

        assertThat(grant + seal).isEqualTo(all + 1);
        assertThat(grant).isGreaterThan(all / 2);
    }

    private static int fewest(IntPredicate enough) {
        return IntStream.iterate(0, n -> n + 1).filter(enough).findFirst().orElseThrow();
    }

    @Test
    void nobody_else_has_a_vote_and_nobody_has_two() {
        var licence = licence(voters(3));

        assertThat(licence.isMajority(List.of(member(1), member(1), new Member("n2", 7), member(4)))).isFalse();
    }

    @Test
    void two_voters_are_too_few() {
        assertThatThrownBy(() -> licence(voters(2))).hasMessageStartingWith("needs 3 voters, each once, has ");
        assertThatThrownBy(() -> licence(Collections.nCopies(3, member(1)))).hasMessageContaining("each once");
    }

    static Member member(long number) {
        return new Member("n" + number, number);
    }

    static List<Member> voters(int size) {
        return LongStream.rangeClosed(1, size).mapToObj(VotingConfigTest::member).toList();
    }

    private static VotingConfig licence(List<Member> voters) {
        return new VotingConfig(1, voters, LeaseTiming.of(Duration.ofSeconds(8)));
    }
}
