package io.quorate.agent.csi;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;

/**
 * Detects whether this node's kubelet is running.
 *
 * @param rootDirectory the kubelet's {@code --root-dir}
 */
public record Kubelet(Path rootDirectory) {

    /** A running kubelet accepts connections on the socket of its pod resources API. */
    public boolean isRunning() {
        try (var _ = SocketChannel
                .open(UnixDomainSocketAddress.of(rootDirectory.resolve("pod-resources/kubelet.sock")))) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
