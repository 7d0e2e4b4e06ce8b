package io.quorate.port.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.port.ApiException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SingleFlightTest {

    private static final long SECOND = 1_000_000_000L;

    private final AtomicLong nanoTime = new AtomicLong(100 * SECOND);
    private final SingleFlight<Integer> shared = new SingleFlight<>(nanoTime::get);
    private final AtomicInteger asked = new AtomicInteger();

    private int get(long since) { return shared.get("w1", since, asked::incrementAndGet); }

    @Test
    void who_began_to_look_before_the_question_shares_its_answer() {
        assertThat(get(99 * SECOND)).isEqualTo(1);
        nanoTime.addAndGet(SECOND);

        assertThat(get(99 * SECOND)).isEqualTo(1);
        assertThat(get(100 * SECOND)).as("the question was not put later").isEqualTo(2);
    }

    @Test
    void a_question_that_failed_makes_no_older_answer_new() {
        get(99 * SECOND);
        nanoTime.addAndGet(SECOND);
        assertThatThrownBy(() -> shared.get("w1", 100 * SECOND, () -> {
            throw new ApiException(0, false, "no answer", null);
        })).isInstanceOf(ApiException.class);

        assertThat(get(100 * SECOND)).isEqualTo(2);
    }
}
