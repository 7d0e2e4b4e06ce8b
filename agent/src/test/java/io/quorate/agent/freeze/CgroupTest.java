package io.quorate.agent.freeze;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CgroupTest {

    @TempDir
    Path root;

    private Path group(String path, String file) throws IOException {
        var folder = Files.createDirectories(root.resolve(path));
        Files.createFile(folder.resolve(file));
        return folder;
    }

    @Test
    void pods_are_found_however_the_kubelet_names_them() throws IOException {
        var plain = group("kubepods/burstable/pod8a-7d", "cgroup.freeze");
        var slice = group("kubelet.slice/kubelet-kubepods.slice/kubelet-kubepods-besteffort.slice/"
                + "kubelet-kubepods-besteffort-pod9b_1c.slice", "cgroup.freeze");
        group("kubepods/burstable/pod0-other", "cgroup.freeze");

        var found = Cgroup.find(root, Set.of("8a-7d", "9b-1c", "not-there"));

        assertThat(found).containsOnly(Map.entry("8a-7d", new Cgroup.Version2(plain)),
                Map.entry("9b-1c", new Cgroup.Version2(slice)));
    }

    @Test
    void of_a_pods_folders_that_one_counts_which_can_halt_it() throws IOException {
        group("blkio/kubepods/pod8a-7d", "blkio.weight");
        var freezer = group("freezer/kubepods/pod8a-7d", "freezer.state");
        group("memory/kubepods/pod8a-7d", "memory.max");

        assertThat(Cgroup.find(root, Set.of("8a-7d"))).containsEntry("8a-7d",
                new Cgroup.Version1(freezer));
    }
}
