package io.quorate.agent;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The agent's settings, read once in {@code main}.
 *
 * @param node its name in the cluster
 * @param address where the other nodes' agents reach it
 * @param folder on the node's disk; what stands there outlasts a boot
 * @param permits a folder in memory, which the guard reads
 * @param kubelet the kubelet's folder
 * @param controlGroups where they are mounted
 * @param operator where it is told what there is to do; empty if somebody else writes that into its folder
 * @param identity the folder with the token and the certificates for it
 * @param shutdownTimeout how long it goes on after it was told to end, if nobody follows it
 */
record Settings(String node, InetSocketAddress address, Path folder, Path permits, Path kubelet, Path controlGroups,
        Optional<URI> operator, Path identity, Duration shutdownTimeout) {

    /**
     * From environment variables {@code QUORATE_*}.
     *
     * @throws IllegalArgumentException naming variable, value and remedy
     */
    static Settings from(Map<String, String> env) {
        var node = env.getOrDefault("QUORATE_NODE", "");
        check(!node.isBlank(), "QUORATE_NODE", node, "names no node; set it to spec.nodeName");
        return new Settings(node,
                new InetSocketAddress(address(env.getOrDefault("QUORATE_ADDRESS", "")),
                        number(env, "QUORATE_PORT", "7412", 65_535)),
                folder(env, "QUORATE_FOLDER", "/var/lib/quorate"), folder(env, "QUORATE_PERMITS", "/run/quorate"),
                folder(env, "QUORATE_KUBELET_FOLDER", "/var/lib/kubelet"),
                folder(env, "QUORATE_CONTROL_GROUPS", "/sys/fs/cgroup"),
                Optional.ofNullable(env.get("QUORATE_OPERATOR")).map(Settings::operator),
                folder(env, "QUORATE_IDENTITY", "/var/run/secrets/quorate"),
                Duration.ofSeconds(number(env, "QUORATE_PATIENCE", "30", 86_400)));
    }

    private static InetAddress address(String value) {
        try {
            return InetAddress.ofLiteral(value);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "QUORATE_ADDRESS=" + value + " is no IP address; set it to status.hostIP",
                    e);
        }
    }

    private static URI operator(String value) {
        check(value.matches("https://\\S+/\\S+"), "QUORATE_OPERATOR", value,
                "is no address; write for example https://quorate.quorate-system.svc/agents");
        return URI.create(value);
    }

    private static int number(Map<String, String> env, String name, String otherwise, int most) {
        var value = env.getOrDefault(name, otherwise);
        check(value.matches("\\d{1,5}") && Integer.parseInt(value) <= most, name, value,
                "is no number from 0 to " + most);
        return Integer.parseInt(value);
    }

    private static Path folder(Map<String, String> env, String name, String otherwise) {
        var value = env.getOrDefault(name, otherwise);
        check(value.startsWith("/"), name, value, "is no whole path; write for example " + otherwise);
        return Path.of(value);
    }

    private static void check(boolean good, String name, String value, String remedy) {
        if (!good) {
            throw new IllegalArgumentException(name + "=" + value + " " + remedy);
        }
    }
}
