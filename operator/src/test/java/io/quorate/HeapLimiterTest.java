package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeapLimiterTest {

    @ParameterizedTest
    @CsvSource({"30, 30, false", "50, 30, false", "60, 30, true", "230, 200, false", "260, 200, true"})
    void the_tolerated_garbage_grows_with_the_live_data(long usedMiB, long liveMiB, boolean due) {
        assertThat(HeapLimiter.isDue(usedMiB << 20, liveMiB << 20)).isEqualTo(due);
    }
}
