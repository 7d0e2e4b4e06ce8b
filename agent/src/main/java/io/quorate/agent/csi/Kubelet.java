package io.quorate.agent.csi;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Detects whether this node's kubelet is running.
 *
 * @param rootDirectory the kubelet's {@code --root-dir}
 */
public record Kubelet(Path rootDirectory) {

    /** A running kubelet accepts connections on the sockets of its pod resources API and its device plugin API. */
    public boolean isRunning() {
        return Stream.of("pod-resources", "device-plugins")
                .anyMatch(api -> acceptsConnections(rootDirectory.resolve(api + "/kubelet.sock")));
    }

    private static boolean acceptsConnections(Path socket) {
        try (var _ = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
