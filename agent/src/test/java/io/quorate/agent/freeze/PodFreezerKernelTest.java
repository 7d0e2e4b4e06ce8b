package io.quorate.agent.freeze;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.sampling.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs {@link PodFreezerTest} with a real process, once for each cgroup version that this kernel has mounted. */
@Tag(Tags.ROOT)
@ParameterizedClass
@MethodSource(KernelPod.MOUNTS)
class PodFreezerKernelTest extends PodFreezerTest {

    @Parameter
    Path mount;

    @Override
    TestPod createPod(Path scratch) throws IOException { return new KernelPod(mount, scratch); }

    /** systemd 252.4 to 255 does this when it stops one of the pod's containers. It thaws only with cgroup v2. */
    @Test
    void the_containers_stay_frozen_when_only_the_pods_cgroup_is_thawed(@TempDir Path scratch) throws Exception {
        assumeTrue(Files.exists(mount.resolve("cgroup.controllers")));
        try (var frozen = new KernelPod(mount, scratch)) {
            frozen.cgroup().freeze();
            frozen.assertFrozen();

            Files.writeString(((Cgroup.Version2) frozen.cgroup()).directory().resolve("cgroup.freeze"), "0");

            frozen.assertNotWriting();
        }
    }
}
