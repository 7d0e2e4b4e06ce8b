package io.quorate.agent.pods;

import static io.quorate.agent.ReleasedAgentSamples.BOOT_ID;
import static io.quorate.agent.ReleasedAgentSamples.assertSameFiles;
import static io.quorate.agent.ReleasedAgentSamples.copy;
import static io.quorate.agent.ReleasedAgentSamples.podUid;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.wire.Permit;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks {@link ReleasedPodStore} against the files that an earlier version wrote for the pods of deleted groups. */
class ReleasedPodFilesTest {

    @Test
    void a_pod_file_is_read_completely_and_written_identically(@TempDir Path directory) throws IOException {
        var read = new ReleasedPodStore(copy("disk/released", directory.resolve("read"))).permit(podUid(5), BOOT_ID);
        new ReleasedPodStore(directory.resolve("written")).add(podUid(5), 4);

        assertThat(read).contains(new Permit("-", 4, BOOT_ID, Permit.UNLIMITED, false));
        assertSameFiles("disk/released", directory.resolve("written"));
    }
}
