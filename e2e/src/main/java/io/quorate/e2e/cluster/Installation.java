package io.quorate.e2e.cluster;

import io.quorate.e2e.process.Ports;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Installs the chart for an operator that runs as a local process, outside the cluster. */
public final class Installation {

    private Installation() {}

    /** Returns when the API server enforces the chart's admission policies. */
    public static void install(ControlPlane plane, Path chart, String namespace, String... values) {
        plane.helm(Stream.concat(Stream.of("install", "quorate", chart.toString(), "--namespace", namespace,
                "--create-namespace", "--set", "operator.enabled=false", "--set", webhookUrl()), Stream.of(values))
                .toArray(String[]::new));
        AdmissionPolicies.awaitEnforced(plane.client());
    }

    /** Returns the chart value with which the API server calls the webhooks at a free port of this machine. */
    public static String webhookUrl() {
        return "admission.webhookURL=https://127.0.0.1:" + Ports.choose().api();
    }

    /** Returns the environment variables with which an operator serves all webhooks that the chart has registered. */
    public static Map<String, String> webhookSettings(ControlPlane plane) {
        return Map.of("QUORATE_WEBHOOK_PORT", Integer.toString(drainWebhookPort(plane)), "QUORATE_WEBHOOKS",
                webhookPort(plane).isPresent() ? "gate,drain" : "drain");
    }

    /**
     * Returns the port on which the API server calls the operator's webhook, or empty if an admission policy adds the
     * scheduling gate.
     */
    public static Optional<Integer> webhookPort(ControlPlane plane) {
        return Optional.ofNullable(plane.client().admissionRegistration().v1().mutatingWebhookConfigurations()
                .withName("quorate-gate").get())
                .map(w -> URI.create(w.getWebhooks().getFirst().getClientConfig().getUrl()).getPort());
    }

    /** Returns the port on which the API server calls the webhook that guards drains. */
    public static int drainWebhookPort(ControlPlane plane) {
        return URI.create(plane.client().admissionRegistration().v1().validatingWebhookConfigurations()
                .withName("quorate-drain").get()
                .getWebhooks().getFirst().getClientConfig().getUrl()).getPort();
    }
}
