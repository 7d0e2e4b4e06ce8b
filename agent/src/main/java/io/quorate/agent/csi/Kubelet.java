package io.quorate.agent.csi;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * This node's kubelet, as far as its agent has to know of it.
 *
 * @param rootDirectory its own
 */
public record Kubelet(Path rootDirectory) {

    /** Whether it runs: then it listens for the plugins of devices, and for who asks what pods have of them. */
    public boolean isRunning() {
        return Stream.of("pod-resources", "device-plugins").anyMatch(f -> answers(rootDirectory.resolve(f + "/kubelet.sock")));
    }

    private static boolean answers(Path socket) {
        try (var _ = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
