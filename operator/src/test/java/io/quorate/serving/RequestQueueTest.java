package io.quorate.serving;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RequestQueueTest {

    private Duration now = Duration.ZERO;
    private final RequestQueue queue = new RequestQueue(() -> now);

    @Test
    void only_requests_that_have_waited_long_make_way_and_only_while_many_are_behind_them() {
        var arrivals = Stream.generate(queue::enter).limit(RequestQueue.MIN_WAITING + 3).toList();

        now = RequestQueue.MAX_WAIT;
        assertThat(queue.leave(arrivals.getFirst())).isFalse();
        now = now.plusMillis(1);

        assertThat(arrivals.stream().skip(1).map(queue::leave).toList()).startsWith(true, true, false).endsWith(false);
    }
}
