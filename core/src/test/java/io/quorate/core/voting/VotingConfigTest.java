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
    void every_majority_overlaps_every_seal_quorum(int size) {
        var voters = voters(size);
        var config = config(voters);
        var grant = smallest(n -> config.isMajority(voters.subList(0, n)));
        var seal = smallest(n -> config.isSealQuorum(voters.subList(0, n)));

        assertThat(grant + seal).isEqualTo(size + 1);
        assertThat(grant).isGreaterThan(size / 2);
    }

    private static int smallest(IntPredicate enough) {
        return IntStream.iterate(0, n -> n + 1).filter(enough).findFirst().orElseThrow();
    }

    @Test
    void non_voters_and_duplicate_votes_do_not_count() {
        var config = config(voters(3));

        assertThat(config.isMajority(List.of(member(1), member(1), new Member("n2", 7), member(4)))).isFalse();
    }

    @Test
    void fewer_than_three_distinct_voters_are_rejected() {
        assertThatThrownBy(() -> config(voters(2))).hasMessageStartingWith(
                "The voting config is rejected because it needs at least 3 voters without duplicates, but has ");
        assertThatThrownBy(() -> config(Collections.nCopies(3, member(1)))).hasMessageContaining("without duplicates");
    }

    static Member member(long number) {
        return new Member("n" + number, number);
    }

    static List<Member> voters(int size) {
        return LongStream.rangeClosed(1, size).mapToObj(VotingConfigTest::member).toList();
    }

    private static VotingConfig config(List<Member> voters) {
        return new VotingConfig(1, voters, LeaseTiming.of(Duration.ofSeconds(8)));
    }
}
