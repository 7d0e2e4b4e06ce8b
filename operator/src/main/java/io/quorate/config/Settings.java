package io.quorate.config;

import io.quorate.observe.policy.Durations;
import io.quorate.observe.workload.SharedVolumes;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The operator's settings, read once in {@code main}.
 *
 * @param namespace where node and cluster records and the leader's Lease live
 * @param watched namespaces looked after; empty: all
 * @param leaseName Lease of the leader election; absent: none is held
 * @param nodeDownAfter silence after which a node counts as down
 * @param massSilenceDelay how much longer the silence has to last before it is believed of most nodes at once, and of a
 *            node not heard of since the API server could be reached
 * @param fenceShare how many nodes of a zone may be fenced within a minute, in percent, two at least
 * @param kubelets field managers whose word on a pod's status is a kubelet's
 * @param sharedVolumes tells which volumes keep a group from accepting self-fencing by default
 * @param drainWebhook whether the replicas serve the drain webhook
 */
public record Settings(String namespace, Set<String> watched, Optional<String> leaseName, Duration nodeDownAfter,
        Duration massSilenceDelay, int fenceShare, Set<String> kubelets, SharedVolumes sharedVolumes,
        boolean drainWebhook) {

    /** A kubelet renews its Lease every 10 s; two seconds more are late, not lost. */
    static final Duration SHORTEST = Duration.ofSeconds(12);
    static final Duration LONGEST = Duration.ofHours(1);
    /** Names of namespaces and, here, of Leases. */
    private static final Pattern LABEL = Pattern.compile("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?");
    private static final Pattern CSI_DRIVER = Pattern.compile("[A-Za-z0-9]([-.A-Za-z0-9]{0,61}[A-Za-z0-9])?");

    public Settings {
        watched = Set.copyOf(watched);
        kubelets = Set.copyOf(kubelets);
    }

    /**
     * From environment variables {@code QUORATE_*}.
     *
     * @throws IllegalArgumentException naming variable, value and remedy
     */
    public static Settings from(Map<String, String> env) {
        var namespace = env.getOrDefault("QUORATE_NAMESPACE", "quorate-system");
        check(LABEL.matcher(namespace).matches(), "QUORATE_NAMESPACE", namespace,
                "is not a valid namespace name; use a name such as quorate-system");
        var watched = words(env, "QUORATE_WATCH_NAMESPACES", "");
        check(watched.stream().allMatch(LABEL.asMatchPredicate()), "QUORATE_WATCH_NAMESPACES",
                env.get("QUORATE_WATCH_NAMESPACES"), "is not a list of namespace names; use a list such as shop,web");
        var lease = env.getOrDefault("QUORATE_LEASE_NAME", "quorate").strip();
        check(lease.isEmpty() || LABEL.matcher(lease).matches(), "QUORATE_LEASE_NAME", lease,
                "is not a valid Lease name; use a name such as quorate, or an empty value to disable leader election");
        var kubelets = words(env, "QUORATE_KUBELET_MANAGERS", "kubelet,k3s,kubelite");
        check(!kubelets.isEmpty(), "QUORATE_KUBELET_MANAGERS", env.get("QUORATE_KUBELET_MANAGERS"),
                "lists no field manager; use a name such as kubelet");
        return new Settings(namespace, watched, Optional.of(lease).filter(name -> !name.isEmpty()),
                duration(env, "QUORATE_NODE_DOWN_AFTER", "20s", SHORTEST, "12s"),
                duration(env, "QUORATE_MASS_SILENCE_DELAY", "60s", Duration.ZERO, "0s"),
                percent(env, "QUORATE_FENCE_SHARE", "30"), kubelets, sharedVolumes(env),
                webhookPort(env).isPresent() && webhooks(env).contains("drain"));
    }

    private static SharedVolumes sharedVolumes(Map<String, String> env) {
        var name = "QUORATE_EXCLUSIVE_DRIVERS";
        var drivers = words(env, name, String.join(",", SharedVolumes.DEFAULT.exclusiveDrivers()));
        check(drivers.stream().allMatch(CSI_DRIVER.asMatchPredicate()), name, env.get(name),
                "is not a list of CSI driver names; use a list such as ebs.csi.aws.com,disk.csi.azure.com");
        return new SharedVolumes(drivers);
    }

    private static void check(boolean good, String name, String value, String remedy) {
        if (!good) {
            throw new IllegalArgumentException(name + "=" + value + " " + remedy);
        }
    }

    /** Port of the probes, 0 for any free one. */
    public static int port(Map<String, String> env) {
        return port("QUORATE_HTTP_PORT", env.getOrDefault("QUORATE_HTTP_PORT", "8080"));
    }

    /** Returns the admission webhooks that are served at {@link #webhookPort}: {@code gate}, {@code drain} or both. */
    public static Set<String> webhooks(Map<String, String> env) {
        var names = words(env, "QUORATE_WEBHOOKS", "gate");
        check(!names.isEmpty() && Set.of("gate", "drain").containsAll(names), "QUORATE_WEBHOOKS",
                env.getOrDefault("QUORATE_WEBHOOKS", ""),
                "is not a list of webhooks; use gate, drain, or gate,drain");
        return names;
    }

    /** Returns the port of the admission webhooks, or empty if the operator serves none. */
    public static Optional<Integer> webhookPort(Map<String, String> env) {
        return Optional.ofNullable(env.get("QUORATE_WEBHOOK_PORT")).map(value -> port("QUORATE_WEBHOOK_PORT", value));
    }

    static int port(String name, String value) {
        check(value.matches("\\d{1,5}") && Integer.parseInt(value) <= 65_535, name, value,
                "is not a port; use a number from 0 to 65535");
        return Integer.parseInt(value);
    }

    private static Set<String> words(Map<String, String> env, String name, String otherwise) {
        return Arrays.stream(env.getOrDefault(name, otherwise).split(",")).map(String::strip).filter(w -> !w.isEmpty())
                .collect(Collectors.toUnmodifiableSet());
    }

    private static int percent(Map<String, String> env, String name, String otherwise) {
        var value = env.getOrDefault(name, otherwise);
        check(value.matches("[1-9]\\d?|100"), name, value,
                "is not a percentage; use a number from 1 to 100, where 100 disables the limit");
        return Integer.parseInt(value);
    }

    static Duration duration(Map<String, String> env, String name, String otherwise, Duration shortest,
            String least) {
        var value = env.getOrDefault(name, otherwise);
        try {
            var duration = Durations.parse(value);
            if (duration.compareTo(shortest) >= 0 && duration.compareTo(LONGEST) <= 0) {
                return duration;
            }
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(name + "=" + value + " is not a duration; use a value such as 20s or"
                    + " 1m30s",
                    e);
        }
        throw new IllegalArgumentException(name + "=" + value + " is out of range; use a duration from " + least
                + " to 1h");
    }
}
