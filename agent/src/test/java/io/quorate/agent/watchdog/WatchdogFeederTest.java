package io.quorate.agent.watchdog;

import static io.quorate.agent.volumes.FakeKubelet.BLOCK;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.state.NodeStorage;
import io.quorate.wire.Watch;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WatchdogFeederTest extends GuardFixture {

    @Test
    void without_watches_the_device_is_checked_once_and_then_left_alone() throws IOException {
        assertThat(files.deviceProblem()).isNotEmpty();

        assertThat(check()).containsExactly("feed 5", "disarm");

        assertThat(files.deviceProblem()).isEmpty();
        now = now.plusMinutes(1);
        assertThat(check()).isEmpty();
    }

    @Test
    void a_missing_device_is_reported_until_it_appears() throws IOException {
        device.problem = Optional.of("/dev/watchdog cannot be opened");
        var _ = check();
        assertThat(files.deviceProblem()).isEqualTo("/dev/watchdog cannot be opened");

        device.problem = Optional.empty();
        now = now.plusSeconds(2);
        var _ = check();

        assertThat(files.deviceProblem()).isEmpty();
    }

    @Test
    void a_valid_watch_is_confirmed_once_the_device_runs_with_the_shortest_timeout() throws IOException {
        watch("a", new Watch(permit(), Duration.ofSeconds(9), false));
        watch("b", new Watch(permit(), Duration.ofSeconds(7), false));

        assertThat(check()).containsExactly("feed 7");

        assertThat(status("a").report()).isEqualTo(new NodeStorage.Pod(7, BOOT, false, "", ""));
    }

    @Test
    void a_watch_is_not_confirmed_without_a_device_and_its_pod_is_only_frozen() throws IOException {
        device.problem = Optional.of("missing");
        start(pod, BLOCK);

        now = now.plus(HOLD);
        var _ = check();

        assertThat(status(pod.uid()).armedEpoch()).isZero();
        assertThat(isRevoked(pod)).isFalse();
    }

    @Test
    void a_watch_that_expires_during_the_feed_is_not_confirmed() throws IOException {
        renew("a");
        device.duringFeed = () -> now = now.plus(HOLD);

        var _ = check();

        assertThat(status("a").armedEpoch()).isZero();
    }

    @Test
    void one_expired_watch_stops_the_feeding_until_its_votes_return() throws IOException {
        renew("a");
        var _ = check();

        now = now.plus(HOLD);
        renew("b");
        assertThat(check()).isEmpty();

        renew("a");
        assertThat(check()).containsExactly("feed 5");
    }

    @Test
    void the_device_is_disarmed_when_the_last_watch_ends() throws IOException {
        var _ = check();
        renew("a");
        var _ = check();

        files.watches.remove("a");

        assertThat(check()).endsWith("disarm");
        assertThat(files.readStatuses()).isEmpty();
    }

    @Test
    void a_guard_with_a_watch_leaves_only_to_a_successor_and_does_not_disarm() throws IOException {
        renew("a");
        var _ = check();
        assertThat(feeder.tryToLeave()).isFalse();

        try (var _ = files.nextGuardLock().lock()) {
            assertThat(feeder.tryToLeave()).isTrue();
        }

        assertThat(device.calls).containsExactly("feed 5", "hand over");
    }

    @Test
    void a_guard_does_not_hand_over_during_a_flush() throws IOException {
        start(pod, BLOCK);
        loseVotes();

        try (var _ = files.nextGuardLock().lock()) {
            assertThat(feeder.tryToLeave()).isFalse();
        }
    }

    @Test
    void a_guard_whose_pods_are_flushed_disarms_when_it_leaves() throws IOException {
        start(pod, BLOCK);
        loseVotes();
        assertThat(flushes.getFirst().advance()).isTrue();

        assertThat(feeder.tryToLeave()).isTrue();

        assertThat(device.calls).contains("disarm");
    }

    @Test
    void the_next_pod_is_not_confirmed_before_the_flushed_volume_is_unmounted() throws IOException {
        start(pod, BLOCK);
        loseVotes();
        assertThat(flushes.getFirst().advance()).isTrue();
        watch(pod.uid(), new Watch(permit().asRevoked(), TIMEOUT, true));
        renew("next");
        var _ = check();
        assertThat(status("next").armedEpoch()).isZero();

        kubelet.unmount(kubelet.volume(pod.uid(), "data"));
        var _ = check();
        var _ = check();

        assertThat(status("next").armedEpoch()).isEqualTo(7);
    }
}
