package io.quorate.agent.csi;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KubeletTest {

    @TempDir
    Path dir;

    @Test
    void it_is_there_while_somebody_listens_on_one_of_its_sockets() throws IOException {
        var kubelet = new Kubelet(dir);
        assertThat(kubelet.isRunning()).isFalse();

        var socket = Files.createDirectory(dir.resolve("pod-resources")).resolve("kubelet.sock");
        try (var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(socket));
            assertThat(kubelet.isRunning()).isTrue();
        }

        assertThat(socket).as("who was killed leaves it behind").exists();
        assertThat(kubelet.isRunning()).isFalse();
    }
}
