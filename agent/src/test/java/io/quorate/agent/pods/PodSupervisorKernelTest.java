package io.quorate.agent.pods;

import io.quorate.agent.freeze.KernelPod;
import io.quorate.agent.freeze.TestPod;
import io.quorate.sampling.Tags;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs {@link PodSupervisorTest} with a real process, once for each cgroup version that this kernel has mounted. */
@Tag(Tags.ROOT)
@ParameterizedClass
@MethodSource(KernelPod.MOUNTS)
class PodSupervisorKernelTest extends PodSupervisorTest {

    @Parameter
    Path mount;

    @Override
    TestPod createPod(Path scratch) throws IOException { return new KernelPod(mount, scratch); }
}
