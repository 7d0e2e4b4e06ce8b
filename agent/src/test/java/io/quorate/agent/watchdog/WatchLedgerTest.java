package io.quorate.agent.watchdog;

import static io.quorate.agent.volumes.FakeKubelet.BLOCK;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.wire.Watch;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class WatchLedgerTest extends GuardFixture {

    @Test
    void an_unreadable_watch_expires_like_the_last_one_that_was_read() throws IOException {
        renew("a");
        var _ = check();
        files.watches.put("a", "   ");

        assertThat(check()).containsExactly("feed 5");
        now = now.plus(HOLD);
        assertThat(check()).isEmpty();
    }

    @Test
    void a_restarted_guard_does_not_touch_the_device_while_a_pod_is_overdue() throws IOException {
        renew("a");
        var _ = check();
        now = now.plus(HOLD);

        startGuard(BOOT);
        assertThat(check()).isEmpty();

        files.statuses.put("a", "damaged");
        startGuard(BOOT);
        assertThat(check()).isEmpty();
    }

    @Test
    void a_pod_that_was_wrongly_taken_for_stopped_is_armed_again() throws IOException {
        renew("a");
        var _ = check();
        watch("a", new Watch(permit(), TIMEOUT, true));
        var _ = check();
        assertThat(check()).endsWith("disarm");

        renew("a");

        assertThat(check()).containsExactly("feed 5");
        assertThat(status("a").isArmed()).isTrue();
    }

    @Test
    void the_statuses_of_an_earlier_boot_cause_no_reset() throws IOException {
        renew("a");
        var _ = check();
        now = now.plus(HOLD);

        startGuard("next-boot");

        assertThat(check()).containsExactly("feed 5", "disarm");
    }

    @Test
    void the_next_guard_does_not_kill_a_pod_whose_watch_is_valid() throws IOException {
        start(pod, BLOCK);

        startGuard(BOOT);
        tracker.check();

        assertThat(isRevoked(pod)).isFalse();
    }
}
