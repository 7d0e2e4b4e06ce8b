package io.quorate.agent;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The agent's settings, read once in {@code main}.
 *
 * @param node the name of this node
 * @param address the UDP address on which other agents reach this one
 * @param stateDirectory a directory on the node's disk, for state that must survive a reboot
 * @param permitDirectory a directory on a memory file system, shared with the guard
 * @param kubeletDirectory the kubelet's {@code --root-dir}
 * @param cgroupRoot the mount point of the cgroup file system
 * @param operator the URLs of the operator's endpoint for agents, the preferred one first; if empty, the agent uses only the assignments that are already stored
 * @param identityDirectory the directory with the service account token and the operator's CA bundle
 * @param watchDirectory a directory on a memory file system, shared with the guard; empty without a watchdog
 * @param shutdownTimeout how long the agent keeps running after SIGTERM if no successor process appears
 */
record Settings(String node, InetSocketAddress address, Path stateDirectory, Path permitDirectory,
        Path kubeletDirectory,
        Path cgroupRoot, List<URI> operator, Path identityDirectory, Optional<Path> watchDirectory,
        Duration shutdownTimeout) {

    /**
     * Reads the environment variables {@code QUORATE_*}.
     *
     * @throws IllegalArgumentException if a variable is invalid; the message names the variable, its value and the remedy
     */
    static Settings from(Map<String, String> env) {
        var node = env.getOrDefault("QUORATE_NODE", "");
        check(!node.isBlank(), "QUORATE_NODE", node, "is not a node name; set it to spec.nodeName");
        return new Settings(node,
                new InetSocketAddress(address(env),
                        number(env, "QUORATE_PORT", "7412", 65_535)),
                directory(env, "QUORATE_FOLDER", "/var/lib/quorate"), directory(env, "QUORATE_PERMITS", "/run/quorate"),
                directory(env, "QUORATE_KUBELET_FOLDER", "/var/lib/kubelet"),
                directory(env, "QUORATE_CONTROL_GROUPS", "/sys/fs/cgroup"),
                Optional.ofNullable(env.get("QUORATE_OPERATOR")).map(url -> operatorUrls(operatorUrl(url), env))
                        .orElse(List.of()),
                directory(env, "QUORATE_IDENTITY", "/var/run/secrets/quorate"),
                Optional.of("QUORATE_WATCHES").filter(env::containsKey)
                        .map(name -> directory(env, name, "/run/quorate-watchdog")),
                Duration.ofSeconds(number(env, "QUORATE_PATIENCE", "30", 86_400)));
    }

    /** Returns the node's address, or the address of the same IP family on the interface that {@code QUORATE_INTERFACE} names. */
    private static InetAddress address(Map<String, String> env) {
        var hostIp = ipAddress(env.getOrDefault("QUORATE_ADDRESS", ""));
        var name = env.getOrDefault("QUORATE_INTERFACE", "");
        if (name.isEmpty()) {
            return hostIp;
        }
        try {
            return Stream.ofNullable(NetworkInterface.getByName(name)).flatMap(i -> i.getInterfaceAddresses().stream())
                    .filter(a -> a.getAddress().getClass().equals(hostIp.getClass())
                            && !a.getAddress().isLinkLocalAddress())
                    // A floating address, as of kube-vip or keepalived, normally has the longest prefix.
                    .min(Comparator.comparing(InterfaceAddress::getNetworkPrefixLength))
                    .map(InterfaceAddress::getAddress)
                    .orElseThrow(() -> new IllegalArgumentException("QUORATE_INTERFACE=" + name
                            + " is not a network interface with an address of the same IP family as "
                            + hostIp.getHostAddress()
                            + "; set agent.interface to a name that ip address shows on every node"));
        } catch (SocketException e) {
            throw new IllegalArgumentException("QUORATE_INTERFACE=" + name + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** Prefers the Service's cluster IP, which the kubelet provides, because the node that has failed may have run a DNS pod. */
    private static List<URI> operatorUrls(URI named, Map<String, String> env) {
        var host = env.get("QUORATE_AGENTS_SERVICE_HOST");
        if (host == null || !named.getAuthority().startsWith("quorate-agents.")) {
            return List.of(named);
        }
        return List.of(URI.create("https://" + (host.contains(":") ? "[" + host + "]" : host) + named.getPath()),
                named);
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
