package io.quorate.agent.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.agent.host.Host;
import io.quorate.core.state.NodeStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NetworkMountsTest {

    private static final String EXPORT = "0:61 / nfs4 nas:/ rw,hard";

    @TempDir
    Path dir;

    private Duration now = Duration.ofSeconds(100);
    private NetworkMounts mounts;

    @BeforeEach
    void startContainer() throws IOException {
        var pod = Files.createDirectories(dir.resolve("cgroups/kubepods/poddb/container")).getParent();
        Files.writeString(pod.resolve("cgroup.freeze"), "0");
        Files.writeString(pod.resolve("container/cgroup.procs"), "77\n");
        mounts = new NetworkMounts(new Host(dir.resolve("cgroups"), "boot", () -> now), dir.resolve("proc"));
        table(77);
    }

    private void table(int process, String... lines) throws IOException {
        Files.write(Files.createDirectories(dir.resolve("proc/" + process)).resolve("mountinfo"), List.of(lines));
    }

    private static String mount(String point, String fileSystem) {
        return FakeKubelet.line(Path.of(point), fileSystem, true);
    }

    private void container(String line) throws IOException {
        table(77, mount("/etc/hosts", "8:1 /var/lib/kubelet/pods/db/etc-hosts ext4 /dev/sda1 rw"), line);
    }

    private NodeStorage report() {
        now = now.plusSeconds(10);
        mounts.refresh(Set.of("db"));
        return mounts.addTo(NodeStorage.NONE);
    }

    @Test
    void the_node_reports_its_own_writable_network_mounts() throws IOException {
        table(1, mount("/", "8:1 / ext4 /dev/sda1 rw"), mount("/mnt/nas", EXPORT),
                mount("/mnt/gluster", "0:62 / fuse.glusterfs g:/v rw"),
                mount("/var/lib/lxcfs", "0:63 / fuse.lxcfs lxcfs rw"),
                mount("/mnt/media", "0:64 / cifs //nas/media ro"),
                mount("/var/lib/kubelet/pods/web/volumes/kubernetes.io~nfs/files", EXPORT));

        assertThat(report().networkMounts()).isEqualTo(Map.of("/mnt/nas", "nfs4", "/mnt/gluster", "fuse.glusterfs"));
    }

    @Test
    void a_node_without_pods_reports_nothing() throws IOException {
        table(1, mount("/mnt/nas", EXPORT));

        mounts.refresh(Set.of());

        assertThat(mounts.addTo(NodeStorage.NONE)).isEqualTo(NodeStorage.NONE);
    }

    @Test
    void a_container_reveals_a_host_path_that_links_to_a_network_mount() throws IOException {
        table(1, mount("/mnt/nas", EXPORT));
        container(mount("/data", "0:61 /db nfs4 nas:/db rw,hard"));

        assertThat(report().pod("db").networkPath()).isEqualTo("the container's mount /data is a host path on nfs4");
    }

    @Test
    void a_read_only_mount_is_harmless() throws IOException {
        table(1, mount("/mnt/nas", EXPORT));
        container(FakeKubelet.line(Path.of("/data"), EXPORT, false));

        assertThat(report().pods()).isEmpty();
    }

    @Test
    void a_volume_that_the_kubelet_has_mounted_from_the_same_export_is_no_host_path() throws IOException {
        table(1, mount("/mnt/nas", EXPORT),
                mount("/var/lib/kubelet/pods/db/volumes/kubernetes.io~nfs/data", "0:61 /db nfs4 nas:/db rw,hard"),
                mount("/var/lib/kubelet/pods/db/volume-subpaths/data/db/0", "0:61 /db/wal nfs4 nas:/db rw,hard"));
        container(mount("/wal", "0:61 /db/wal nfs4 nas:/db rw,hard"));

        assertThat(report().pods()).isEmpty();
    }

    @Test
    void a_container_that_is_being_created_still_has_the_mounts_of_the_node() throws IOException {
        table(1, mount("/mnt/nas", EXPORT));
        table(77, mount("/mnt/nas", EXPORT));

        assertThat(report().pods()).isEmpty();
    }
}
