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
    void the_kubelet_is_running_while_its_socket_accepts_connections() throws IOException {
        var kubelet = new Kubelet(dir);
        assertThat(kubelet.isRunning()).isFalse();

        var socket = Files.createDirectory(dir.resolve("pod-resources")).resolve("kubelet.sock");
        try (var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(socket));
            assertThat(kubelet.isRunning()).isTrue();
        }

        assertThat(socket).as("a killed kubelet leaves its socket file behind").exists();
        assertThat(kubelet.isRunning()).isFalse();
    }
}
