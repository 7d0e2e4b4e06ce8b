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
 * @param node the name of this node
 * @param address the UDP address on which other agents reach this one
 * @param stateDirectory a directory on the node's disk, for state that must survive a reboot
 * @param permitDirectory a directory on a memory file system, shared with the guard
 * @param kubeletDirectory the kubelet's {@code --root-dir}
 * @param cgroupRoot the mount point of the cgroup file system
 * @param operator the URL of the operator's endpoint for agents; if empty, the agent uses only the assignments that are already stored
 * @param identityDirectory the directory with the service account token and the operator's CA bundle
 * @param shutdownTimeout how long the agent keeps running after SIGTERM if no successor process appears
 */
record Settings(String node, InetSocketAddress address, Path stateDirectory, Path permitDirectory,
        Path kubeletDirectory,
        Path cgroupRoot, Optional<URI> operator, Path identityDirectory, Duration shutdownTimeout) {

    /**
     * Reads the environment variables {@code QUORATE_*}.
     *
     * @throws IllegalArgumentException if a variable is invalid; the message names the variable, its value and the remedy
     */
    static Settings from(Map<String, String> env) {
        var node = env.getOrDefault("QUORATE_NODE", "");
        check(!node.isBlank(), "QUORATE_NODE", node, "is not a node name; set it to spec.nodeName");
        return new Settings(node,
                new InetSocketAddress(ipAddress(env.getOrDefault("QUORATE_ADDRESS", "")),
                        number(env, "QUORATE_PORT", "7412", 65_535)),
                directory(env, "QUORATE_FOLDER", "/var/lib/quorate"), directory(env, "QUORATE_PERMITS", "/run/quorate"),
                directory(env, "QUORATE_KUBELET_FOLDER", "/var/lib/kubelet"),
                directory(env, "QUORATE_CONTROL_GROUPS", "/sys/fs/cgroup"),
                Optional.ofNullable(env.get("QUORATE_OPERATOR")).map(Settings::operatorUrl),
                directory(env, "QUORATE_IDENTITY", "/var/run/secrets/quorate"),
                Duration.ofSeconds(number(env, "QUORATE_PATIENCE", "30", 86_400)));
    }

    private static InetAddress ipAddress(String value) {
        try {
            return InetAddress.ofLiteral(value);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "QUORATE_ADDRESS=" + value + " is not an IP address; set it to status.hostIP", e);
        }
    }

    private static URI operatorUrl(String value) {
        check(value.matches("https://\\S+/\\S+"), "QUORATE_OPERATOR", value,
                "is not an HTTPS URL with a path; use a URL such as https://quorate-agents.quorate-system.svc/agents");
        return URI.create(value);
    }

    private static int number(Map<String, String> env, String name, String defaultValue, int max) {
        var value = env.getOrDefault(name, defaultValue);
        check(value.matches("\\d{1,5}") && Integer.parseInt(value) <= max, name, value,
                "is not a whole number from 0 to " + max);
        return Integer.parseInt(value);
    }

    private static Path directory(Map<String, String> env, String name, String defaultValue) {
        var value = env.getOrDefault(name, defaultValue);
        check(value.startsWith("/"), name, value, "is not an absolute path; use a path such as " + defaultValue);
        return Path.of(value);
    }

    private static void check(boolean valid, String name, String value, String problem) {
        if (!valid) {
            throw new IllegalArgumentException(name + "=" + value + " " + problem);
        }
    }
}
