package io.quorate.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OverlappingPollTest {
    private int requests;
    private boolean succeeds = true;
    private final OverlappingPoll poll = new OverlappingPoll(Duration.ofSeconds(2), () -> {
        requests++;
        return succeeds;
    });

    @Test
    void a_healthy_server_gets_one_request_in_each_interval() {
        IntStream.range(0, 12).forEach(_ -> poll.tick(Runnable::run));

        assertThat(requests).isEqualTo(3);
    }

    @Test
    void a_failed_request_is_repeated_at_the_next_tick() {
        succeeds = false;

        IntStream.range(0, 4).forEach(_ -> poll.tick(Runnable::run));

        assertThat(requests).isEqualTo(4);
    }

    @Test
    void a_request_that_hangs_does_not_delay_the_next() {
        var hanging = new ArrayList<Runnable>();
        poll.tick(hanging::add);

        poll.tick(Runnable::run);

        assertThat(hanging).hasSize(1);
        assertThat(requests).isOne();
    }
}
