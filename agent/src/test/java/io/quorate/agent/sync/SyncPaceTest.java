package io.quorate.agent.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SyncPaceTest {

    private Duration now = Duration.ofHours(1);
    private final SyncPace pace = new SyncPace(() -> now);

    @Test
    void intervals_are_short_only_for_a_while_after_activity() {
        var idleCheck = pace.stateCheckInterval();
        var idleRetry = pace.retryInterval(false, 1);

        pace.onActivity();
        assertThat(pace.stateCheckInterval()).isLessThan(idleCheck);
        assertThat(pace.retryInterval(false, 1)).isLessThan(idleRetry);

        now = now.plusSeconds(3);
        assertThat(pace.stateCheckInterval()).isEqualTo(idleCheck);
        assertThat(pace.retryInterval(false, 1)).isLessThan(idleRetry);
        now = now.plusSeconds(27);
        assertThat(pace.retryInterval(false, 1)).isEqualTo(idleRetry);
    }

    @Test
    void not_every_urgent_attempt_is_quick() {
        pace.onActivity();

        assertThat(Stream.generate(() -> pace.nextConnectTimeout(true)).limit(3).map(Duration::toMillis))
                .containsExactly(300L, 300L, 1000L);
    }

    @Test
    void the_handshake_timeout_grows_with_failures_up_to_a_limit() {
        assertThat(pace.handshakeTimeout(1)).isLessThan(pace.handshakeTimeout(4));
        assertThat(pace.handshakeTimeout(1000)).hasSeconds(8);
    }

    @Test
    void a_refused_connection_is_retried_sooner_unless_the_operator_seems_to_be_down() {
        assertThat(pace.retryInterval(true, 1)).isLessThan(pace.retryInterval(false, 1));
        assertThat(pace.retryInterval(true, 100)).isEqualTo(pace.retryInterval(false, 1));
    }
}
