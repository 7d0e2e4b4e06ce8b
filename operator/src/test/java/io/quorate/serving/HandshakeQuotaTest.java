package io.quorate.serving;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HandshakeQuotaTest {

    private Duration now = Duration.ZERO;
    private final HandshakeQuota quota = new HandshakeQuota(() -> now);

    private long admitted(String source) {
        return IntStream.range(0, 1000).filter(_ -> quota.tryAcquire(source)).count();
    }

    @Test
    void a_flood_uses_up_only_its_own_quota_which_refills_slowly() {
        assertThat(admitted("10.9.9.9")).isEqualTo(HandshakeQuota.BURST);
        assertThat(quota.tryAcquire("10.0.0.1")).isTrue();

        now = now.plus(HandshakeQuota.REFILL_INTERVAL.multipliedBy(3));
        assertThat(admitted("10.9.9.9")).isEqualTo(3);

        now = now.plusDays(1);
        assertThat(admitted("10.9.9.9")).isEqualTo(HandshakeQuota.BURST);
    }

    @Test
    void successful_requests_cost_nothing() {
        for (var i = 0; i < 1000; i++) {
            assertThat(quota.tryAcquire("10.0.0.1")).isTrue();
            quota.refund("10.0.0.1");
        }
        assertThat(admitted("10.0.0.1")).isEqualTo(HandshakeQuota.BURST);
    }
}
