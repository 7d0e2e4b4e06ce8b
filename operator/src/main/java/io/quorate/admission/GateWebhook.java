package io.quorate.admission;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.sun.net.httpserver.HttpExchange;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhookConfigurationBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.WebhookClientConfig;
import io.quorate.port.AdmissionApi;
import io.quorate.port.SecretApi;
import io.quorate.serving.CaBundleTarget;
import io.quorate.serving.TlsServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The mutating admission webhook that adds the scheduling gate to the pods of groups on clusters without
 * MutatingAdmissionPolicy. Every replica serves it, including standbys. While no replica does, the API server rejects
 * these pods.
 */
public final class GateWebhook {

    /** The name of the chart's MutatingWebhookConfiguration. */
    private static final String CONFIGURATION_NAME = "quorate-gate";
    /** If the {@code caBundle} is removed or overwritten, pods are rejected for up to this long. */
    private static final Duration CA_CHECK_INTERVAL = Duration.ofSeconds(10);

    private GateWebhook() {}

    /**
     * Starts the webhook.
     *
     * @param port the TCP port, or 0 for any free port
     * @param addAgentVolume whether agents are running, so that new pods also get the agent's CSI volume
     * @throws IllegalArgumentException if the port cannot be bound
     */
    public static TlsServer open(int port, BooleanSupplier addAgentVolume, AdmissionApi api, SecretApi secrets,
            Clock clock) {
        return new TlsServer(
                new TlsServer.Endpoint("QUORATE_WEBHOOK_PORT", port, "/gate", e -> handle(e, addAgentVolume),
                        CA_CHECK_INTERVAL),
                () -> caBundle(api), secrets, clock);
    }

    static CaBundleTarget.CaBundle caBundle(AdmissionApi api) {
        var webhook = api.webhook(CONFIGURATION_NAME).orElseThrow(() -> new IllegalStateException(
                "MutatingWebhookConfiguration " + CONFIGURATION_NAME
                        + " is missing, so new pods of groups do not get the scheduling gate. Install the chart again"));
        var client = webhook.getWebhooks().getFirst().getClientConfig();
        var pem = Optional.ofNullable(client.getCaBundle()).map(b -> Base64.getDecoder().decode(b))
                .map(b -> new String(b, StandardCharsets.US_ASCII)).orElse("");
        return new CaBundleTarget.CaBundle(host(client), pem, certificates -> api
                .update(new MutatingWebhookConfigurationBuilder(webhook).editFirstWebhook().editClientConfig()
                        .withCaBundle(Base64.getEncoder()
                                .encodeToString(certificates.getBytes(StandardCharsets.US_ASCII)))
                        .endClientConfig().endWebhook().build()));
    }

    /** Returns the host name or IP address at which the API server calls the webhook. */
    private static String host(WebhookClientConfig client) {
        return client.getUrl() == null
                ? client.getService().getName() + "." + client.getService().getNamespace() + ".svc"
                : URI.create(client.getUrl()).getHost().replaceAll("[\\[\\]]", "");
    }

    private static void handle(HttpExchange exchange, BooleanSupplier addAgentVolume) throws IOException {
        try (exchange) {
            try {
                send(exchange, HttpURLConnection.HTTP_OK, "application/json",
                        Review.read(exchange.getRequestBody()).respond(addAgentVolume.getAsBoolean()));
            } catch (JsonProcessingException e) {
                // Drain the request, because a client that is still sending does not read the response.
                exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
                send(exchange, HttpURLConnection.HTTP_BAD_REQUEST, "text/plain",
                        ("The request is rejected because it is not an AdmissionReview of a pod: "
                                + e.getOriginalMessage()).getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    private static void send(HttpExchange exchange, int code, String type, byte[] body) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.sendResponseHeaders(code, body.length);
        exchange.getResponseBody().write(body);
    }
}
