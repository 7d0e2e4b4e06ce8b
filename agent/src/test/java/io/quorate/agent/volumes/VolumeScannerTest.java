package io.quorate.agent.volumes;

import static io.quorate.agent.volumes.FakeKubelet.BLOCK;
import static io.quorate.agent.volumes.FakeKubelet.NFS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VolumeScannerTest {

    private static final String POD = "pod-1";

    private FakeKubelet kubelet;
    private Path data;

    @BeforeEach
    void createKubelet(@TempDir Path scratch) throws IOException {
        kubelet = new FakeKubelet(scratch);
        data = kubelet.volume(POD, "my data");
    }

    private PodVolumes scan(Path... known) throws IOException {
        return kubelet.scanner().scan(POD, Stream.of(known).map(Path::toString).collect(Collectors.toSet()),
                Set.of(POD, "companion"));
    }

    @Test
    void a_block_volume_is_found_with_its_staging_mount() throws IOException {
        kubelet.mount(kubelet.staging(), BLOCK);
        kubelet.mount(data, BLOCK);

        assertThat(scan().mounts()).map(Mount::point).containsExactlyInAnyOrder(data.toString(),
                kubelet.staging().toString());
        assertThat(scan().whyNotFlushable()).isEmpty();
    }

    @Test
    void volumes_that_cannot_write_late_are_left_alone() throws IOException {
        kubelet.mount(kubelet.volume(POD, "secrets"), "0:70 / tmpfs tmpfs rw");
        kubelet.mount(kubelet.volume(POD, "snapshot"), "252:32 / xfs /dev/rbd2 ro");
        kubelet.mount(kubelet.podDirectory(POD).resolve("volumes/kubernetes.io~local-volume/ssd"),
                "8:17 / ext4 /dev/sdb1 rw");
        kubelet.list(Files.createDirectories(kubelet.volume(POD, "socket")), "8:1 /run/spire ext4 /dev/sda1 rw", false);
        kubelet.mount(kubelet.volume("other", "data"), BLOCK);

        assertThat(scan().mounts()).isEmpty();
        assertThat(scan().whyNotFlushable()).isEmpty();
    }

    @Test
    void a_file_system_of_the_host_is_never_closed() throws IOException {
        kubelet.mount(data, "8:1 /srv/db ext4 /dev/sda1 rw");

        assertThat(scan().obstacle()).isEqualTo("the node itself mounts the volume /dev/sda1 at /");
        assertThat(scan().whyNotFlushable()).contains(scan().obstacle());
    }

    @Test
    void only_the_groups_own_pods_may_share_a_block_volume() throws IOException {
        kubelet.mount(data, BLOCK);
        kubelet.mount(kubelet.volume("companion", "data"), BLOCK);
        assertThat(scan().obstacle()).isEmpty();

        kubelet.mount(kubelet.volume("backup", "data"), BLOCK);

        assertThat(scan().obstacle()).contains("backup", "/dev/rbd0");
    }

    @Test
    void any_pod_may_share_an_nfs_export() throws IOException {
        kubelet.mount(data, NFS);
        kubelet.mount(kubelet.volume("backup", "data"), NFS);

        assertThat(scan().mounts()).hasSize(1);
        assertThat(scan().whyNotFlushable()).isEmpty();
    }

    @Test
    void a_raw_block_volume_cannot_be_flushed() throws IOException {
        Files.createDirectories(kubelet.podDirectory(POD).resolve("volumeDevices/kubernetes.io~csi/data"));

        assertThat(scan().whyNotFlushable()).contains("it has a raw block volume");
        assertThat(scan().areUnmounted()).isFalse();
    }

    @Test
    void a_volume_that_is_being_set_up_is_not_unmounted() throws IOException {
        Files.createDirectories(kubelet.volume(POD, "quorate-votes"));
        assertThat(scan().areUnmounted()).isTrue();

        Files.createDirectories(data);

        assertThat(scan().areUnmounted()).isFalse();
    }

    @Test
    void a_volume_is_unmounted_only_once_the_directory_of_its_staging_mount_is_gone() throws IOException {
        kubelet.mount(kubelet.staging(), BLOCK);
        assertThat(scan(data, kubelet.staging()).areUnmounted()).isFalse();

        kubelet.beginUnmount(kubelet.staging());
        assertThat(scan(data, kubelet.staging()).areUnmounted()).isFalse();

        kubelet.unmount(kubelet.staging());
        assertThat(scan(data, kubelet.staging()).areUnmounted()).isTrue();
    }

    @Test
    void a_staging_mount_that_another_pod_keeps_does_not_delay_the_unmount() throws IOException {
        kubelet.mount(kubelet.staging(), BLOCK);
        kubelet.mount(kubelet.volume("companion", "data"), BLOCK);

        assertThat(scan(data, kubelet.staging()).areUnmounted()).isTrue();
    }
}
