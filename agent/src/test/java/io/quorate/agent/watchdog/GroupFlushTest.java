package io.quorate.agent.watchdog;

import static io.quorate.agent.volumes.FakeKubelet.BLOCK;
import static io.quorate.agent.volumes.FakeKubelet.NFS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.agent.freeze.FakePod;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class GroupFlushTest extends GuardFixture {

    @Test
    void the_watchdog_is_fed_again_only_after_the_flush() throws IOException {
        start(pod, NFS);
        loseVotes();
        assertThat(check()).isEmpty();

        assertThat(flushes.getFirst().advance()).isTrue();

        assertThat(flushedDevices).containsExactly("0:61");
        assertThat(check()).containsExactly("feed 5");
    }

    @Test
    void a_shared_volume_is_flushed_once_after_all_pods_have_exited() throws IOException {
        var companion = new FakePod(dir);
        start(pod, BLOCK);
        start(companion, BLOCK);
        loseVotes();
        assertThat(flushes.getFirst().advance()).isFalse();
        assertThat(flushedDevices).isEmpty();

        companion.kill();

        assertThat(flushes.getFirst().advance()).isTrue();
        assertThat(flushedDevices).containsExactly("252:16");
    }

    @Test
    void an_unmount_that_is_under_way_is_awaited() throws IOException {
        start(pod, BLOCK);
        loseVotes();

        kubelet.beginUnmount(kubelet.volume(pod.uid(), "data"));
        assertThat(flushes.getFirst().advance()).isFalse();

        kubelet.unmount(kubelet.volume(pod.uid(), "data"));
        assertThat(flushes.getFirst().advance()).isTrue();
    }

    @Test
    void a_volume_that_another_pod_has_mounted_meanwhile_is_not_closed() throws IOException {
        start(pod, BLOCK);
        loseVotes();

        kubelet.mount(kubelet.volume("backup", "data"), BLOCK);

        assertThat(flushes.getFirst().advance()).isFalse();
        assertThat(flushedDevices).isEmpty();
    }

    @Test
    void a_flush_that_is_postponed_or_fails_does_not_count() throws IOException {
        start(pod, BLOCK);
        loseVotes();

        fileSystems = _ -> false;
        assertThat(flushes.getFirst().advance()).isFalse();
        fileSystems = _ -> {
            throw new IOException("syncfs failed");
        };
        assertThatThrownBy(flushes.getFirst()::advance).hasMessage("syncfs failed");

        assertThat(check()).isEmpty();
    }
}
