package io.quorate.agent.freeze;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CgroupSearchTest {

    @TempDir
    Path root;

    private Path createCgroup(String path, String file) throws IOException {
        var directory = Files.createDirectories(root.resolve(path));
        Files.createFile(directory.resolve(file));
        return directory;
    }

    @Test
    void pods_are_found_with_the_cgroupfs_and_the_systemd_driver() throws IOException {
        var cgroupfs = createCgroup("kubepods/burstable/pod8a-7d", "cgroup.freeze");
        var slice = createCgroup("kubelet.slice/kubelet-kubepods.slice/kubelet-kubepods-besteffort.slice/"
                + "kubelet-kubepods-besteffort-pod9b_1c.slice", "cgroup.freeze");
        createCgroup("kubepods/burstable/pod0-other", "cgroup.freeze");

        var found = Cgroup.find(root, Set.of("8a-7d", "9b-1c", "not-there"));

        assertThat(found).containsOnly(Map.entry("8a-7d", new Cgroup.Version2(cgroupfs)),
                Map.entry("9b-1c", new Cgroup.Version2(slice)));
    }

    @Test
    void on_cgroup_v1_the_directory_of_the_freezer_controller_is_used() throws IOException {
        createCgroup("blkio/kubepods/pod8a-7d", "blkio.weight");
        var freezer = createCgroup("freezer/kubepods/pod8a-7d", "freezer.state");
        createCgroup("memory/kubepods/pod8a-7d", "memory.max");

        assertThat(Cgroup.find(root, Set.of("8a-7d"))).containsEntry("8a-7d",
                new Cgroup.Version1(freezer));
    }

    @Test
    void a_cgroup_that_is_only_named_like_the_pod_is_ignored() throws IOException {
        createCgroup("x", "cgroup.freeze");
        createCgroup("system.slice/pod8a-7d", "cgroup.freeze");
        createCgroup("kubepods/burstable/pod0-other/container/pod8a-7d", "cgroup.freeze");
        createCgroup("kubepods/burstable/mypod8a-7d", "cgroup.freeze");

        assertThat(Cgroup.find(root, Set.of("8a-7d"))).isEmpty();
    }

    @Test
    void the_kubelets_cgroup_takes_precedence_over_a_copy_in_a_delegated_subtree() throws IOException {
        createCgroup("user.slice/user-1000.slice/user@1000.service/kubepods/pod8a-7d", "cgroup.freeze");
        var guaranteed = createCgroup("kubepods.slice/kubepods-pod8a_7d.slice", "cgroup.freeze");

        assertThat(Cgroup.find(root, Set.of("8a-7d", "not-there")))
                .containsOnly(Map.entry("8a-7d", new Cgroup.Version2(guaranteed)));
    }
}
