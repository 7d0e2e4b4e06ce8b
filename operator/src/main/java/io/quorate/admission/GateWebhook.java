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
 * Puts new pods of groups behind the gate where the API server cannot do it itself. Every replica answers, whoever leads;
 * until one does, API servers refuse such pods.
 */
public final class GateWebhook {

    /** The chart's name of its configuration. */
    private static final String CONFIGURATION_NAME = "quorate-gate";
    /** As long are pods refused after somebody took away what API servers trust. */
    private static final Duration CA_CHECK_INTERVAL = Duration.ofSeconds(10);

    private GateWebhook() {}

    /**
     * @param port 0: any free one
     * @param votes whether nodes have agents that new pods have to wait for
     * @throws IllegalArgumentException if the port is taken
     */
    public static TlsServer open(int port, BooleanSupplier votes, AdmissionApi api, SecretApi secrets,
            Clock clock) {
        return new TlsServer(
                new TlsServer.Endpoint("QUORATE_WEBHOOK_PORT", port, "/gate", e -> handle(e, votes), CA_CHECK_INTERVAL),
                () -> caBundle(api), secrets, clock);
    }

    static CaBundleTarget.CaBundle caBundle(AdmissionApi api) {
        var webhook = api.webhook(CONFIGURATION_NAME).orElseThrow(() -> new IllegalStateException(
                "MutatingWebhookConfiguration " + CONFIGURATION_NAME + " is missing: install the chart again"));
        var client = webhook.getWebhooks().getFirst().getClientConfig();
        var trusted = Optional.ofNullable(client.getCaBundle()).map(b -> Base64.getDecoder().decode(b))
                .map(b -> new String(b, StandardCharsets.US_ASCII)).orElse("");
        return new CaBundleTarget.CaBundle(host(client), trusted, certificates -> api
                .update(new MutatingWebhookConfigurationBuilder(webhook).editFirstWebhook().editClientConfig()
                        .withCaBundle(Base64.getEncoder()
                                .encodeToString(certificates.getBytes(StandardCharsets.US_ASCII)))
                        .endClientConfig().endWebhook().build()));
    }

    /** By which name API servers call the webhook. */
    private static String host(WebhookClientConfig client) {
        return client.getUrl() == null
                ? client.getService().getName() + "." + client.getService().getNamespace() + ".svc"
                : URI.create(client.getUrl()).getHost().replaceAll("[\\[\\]]", "");
    }

    private static void handle(HttpExchange exchange, BooleanSupplier votes) throws IOException {
        try (exchange) {
            try {
                send(exchange, HttpURLConnection.HTTP_OK, "application/json",
                        Review.read(exchange.getRequestBody()).respond(votes.getAsBoolean()));
            } catch (JsonProcessingException e) {
                // Who has not said all that there is to say does not listen yet.
                exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
                send(exchange, HttpURLConnection.HTTP_BAD_REQUEST, "text/plain",
                        ("no AdmissionReview of a pod: " + e.getOriginalMessage()).getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    private static void send(HttpExchange exchange, int code, String type, byte[] text) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.sendResponseHeaders(code, text.length);
        exchange.getResponseBody().write(text);
    }
}
