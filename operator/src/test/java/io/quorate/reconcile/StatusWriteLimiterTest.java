package io.quorate.reconcile;

import static io.quorate.reconcile.StatusWriteLimiter.MAX_CONCURRENT;
import static io.quorate.reconcile.StatusWriteLimiter.MAX_DELAY;
import static io.quorate.reconcile.StatusWriteLimiter.SPACING;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StatusWriteLimiterTest {

    private final AtomicLong nanoTime = new AtomicLong();
    private final StatusWriteLimiter limiter = new StatusWriteLimiter(nanoTime::get);

    @BeforeEach
    void beginAsManyWritesAsAreAllowed() {
        assertThat(Stream.generate(limiter::tryBegin).limit(MAX_CONCURRENT))
                .allSatisfy(delay -> assertThat(delay).isEmpty());
    }

    @Test
    void further_writes_get_turns_one_after_the_other_up_to_a_minute_ahead() {
        var delays = Stream.generate(() -> limiter.tryBegin().orElseThrow()).limit(10_000).toList();

        assertThat(delays).startsWith(SPACING, SPACING.multipliedBy(2)).endsWith(MAX_DELAY).isSorted();
        nanoTime.set(MAX_DELAY.toNanos());
        assertThat(limiter.tryBegin()).contains(SPACING);
    }

    @Test
    void a_write_that_ends_makes_room_for_one() {
        limiter.end();

        assertThat(limiter.tryBegin()).isEmpty();
        assertThat(limiter.tryBegin()).isPresent();
    }
}
