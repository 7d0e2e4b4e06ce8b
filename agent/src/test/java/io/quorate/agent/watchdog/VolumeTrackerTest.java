package io.quorate.agent.watchdog;

import static io.quorate.agent.volumes.FakeKubelet.BLOCK;
import static io.quorate.agent.volumes.FakeKubelet.NFS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.wire.Watch;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeTrackerTest extends GuardFixture {

    @Test
    void an_expired_watch_has_the_pod_killed_for_ever_and_one_flush_begun() throws IOException {
        start(pod, BLOCK);
        assertThat(flushes).isEmpty();

        loseVotes();
        assertThat(isRevoked(pod)).isTrue();

        permits.put(pod.uid(), permit());
        renew(pod.uid());
        var _ = check();
        assertThat(isRevoked(pod)).as("after a late renewal").isTrue();
        assertThat(flushes).hasSize(1);
    }

    @Test
    void a_pod_that_has_not_started_is_never_flushed() throws IOException {
        renew(pod.uid());
        kubelet.mount(kubelet.volume(pod.uid(), "data"), BLOCK);
        permits.put(pod.uid(), permit());
        pod.kill();
        var _ = check();

        loseVotes();

        assertThat(flushes).isEmpty();
        assertThat(check()).isEmpty();
        assertThat(errors).anyMatch(error -> error.contains("it has not started"));
    }

    @Test
    void a_pod_that_cannot_be_flushed_stays_frozen_until_the_reset() throws IOException {
        start(pod, "0:62 / ceph mon:/ rw");

        loseVotes();

        assertThat(flushes).isEmpty();
        assertThat(isRevoked(pod)).isFalse();
        assertThat(check()).isEmpty();
    }

    @Test
    void a_pod_outside_the_group_that_begins_to_use_the_volume_is_reported() throws IOException {
        start(pod, BLOCK);

        kubelet.mount(kubelet.volume("backup", "data"), BLOCK);
        now = now.plusSeconds(5);
        var _ = check();

        assertThat(status(pod.uid()).obstacle()).contains("backup");
    }

    @Test
    void the_next_guard_continues_a_flush_although_the_votes_have_returned() throws IOException {
        start(pod, BLOCK);
        loseVotes();
        renew(pod.uid());

        startGuard(BOOT);
        var _ = check();

        assertThat(flushes).hasSize(2);
    }

    @Test
    void volumes_count_as_unmounted_only_once_the_pod_has_stopped() throws IOException {
        renew(pod.uid());
        var _ = check();
        assertThat(status(pod.uid()).report().unmounted()).isFalse();

        watch(pod.uid(), new Watch(permit(), TIMEOUT, true));
        var _ = check();

        assertThat(status(pod.uid()).report().unmounted()).isTrue();
    }

    @Test
    void an_orderly_stop_keeps_the_watchdog_armed_until_the_staging_mount_is_gone() throws IOException {
        kubelet.mount(kubelet.staging(), BLOCK);
        start(pod, BLOCK);
        watch(pod.uid(), new Watch(permit(), TIMEOUT, true));
        kubelet.unmount(kubelet.volume(pod.uid(), "data"));
        var _ = check();
        assertThat(check()).containsExactly("feed 5");

        kubelet.unmount(kubelet.staging());
        var _ = check();

        assertThat(check()).endsWith("disarm");
        assertThat(flushes).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {BLOCK + "|true|false", BLOCK + "|false|true", NFS + "|true|true"})
    void a_flushed_block_volume_that_is_still_mounted_a_minute_after_the_move_ends_in_a_reset(String fileSystem,
            boolean moved, boolean fed)
            throws IOException {
        start(pod, fileSystem);
        loseVotes();
        assertThat(flushes.getFirst().advance()).isTrue();
        if (moved) {
            watch(pod.uid(), new Watch(permit().asRevoked(), TIMEOUT, true));
        }
        var _ = check();

        now = now.plusSeconds(59);
        var _ = check();
        assertThat(check()).containsExactly("feed 5");
        now = now.plusSeconds(1);
        var _ = check();

        assertThat(check().contains("feed 5")).isEqualTo(fed);
    }
}
