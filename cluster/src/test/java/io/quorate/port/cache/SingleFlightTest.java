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
    private final SingleFlight<Integer> flight = new SingleFlight<>(nanoTime::get);
    private final AtomicInteger requests = new AtomicInteger();

    private int get(long since) { return flight.get("w1", since, requests::incrementAndGet); }

    @Test
    void a_pass_that_began_before_the_request_shares_its_response() {
        assertThat(get(99 * SECOND)).isEqualTo(1);
        nanoTime.addAndGet(SECOND);

        assertThat(get(99 * SECOND)).isEqualTo(1);
        assertThat(get(100 * SECOND)).as("the request was not sent after the pass began").isEqualTo(2);
    }

    @Test
    void a_failed_request_does_not_refresh_an_older_response() {
        get(99 * SECOND);
        nanoTime.addAndGet(SECOND);
        assertThatThrownBy(() -> flight.get("w1", 100 * SECOND, () -> {
            throw new ApiException(0, false, "no response", null);
        })).isInstanceOf(ApiException.class);

        assertThat(get(100 * SECOND)).isEqualTo(2);
    }
}
