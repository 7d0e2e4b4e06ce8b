package io.quorate.sampling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShardTest {

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 14, 17, 800})
    void any_number_of_shards_partitions_a_list_evenly(int size) {
        var cases = IntStream.range(0, size).boxed().toList();

        IntStream.rangeClosed(1, 40).forEach(count -> {
            var shares = IntStream.rangeClosed(1, count)
                    .mapToObj(number -> Shard.parse(number + "/" + count).share(count + " cases", cases)).toList();

            assertThat(shares.stream().flatMap(List::stream).sorted().toList()).isEqualTo(cases);
            assertThat(shares).allMatch(share -> share.size() <= Math.ceilDiv(size, count));
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "3", "0/4", "5/4", "1/0", "-1/4", "1/2/3", "k/n", "1/99999999999"})
    void an_invalid_shard_is_rejected(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> Shard.parse(text))
                .withMessage("-Dshard=" + text + " is invalid: use k/n with 1 <= k <= n <= 999");
    }
}
