package io.quorate.agent.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@link FileSystemFlushKernelTest} covers the flush itself. */
class FileSystemFlushTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0:61 / nfs nas:/db rw,soft             | NFS option soft
            0:61 / nfs4 nas:/db rw,softerr         | NFS option softerr
            0:61 / nfs nas:/db rw,hard,proto=udp   | NFS option proto=udp
            0:61 / nfs4 nas:/db rw,hard,nconnect=4 | NFS option nconnect=4
            0:62 / ceph mon:/ rw                   | file system ceph
            0:63 / btrfs /dev/rbd0 rw              | file system btrfs
            """)
    void an_untested_file_system_cannot_be_flushed(String fileSystem, String reason, @TempDir Path scratch)
            throws IOException {
        var kubelet = new FakeKubelet(scratch);
        kubelet.mount(kubelet.volume("db", "data"), fileSystem);

        assertThat(kubelet.scanner().scan("db", Set.of(), Set.of("db")).whyNotFlushable()).get().asString()
                .endsWith(reason);
    }
}
