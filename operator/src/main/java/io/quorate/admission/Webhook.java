package io.quorate.admission;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.sun.net.httpserver.HttpExchange;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.WebhookClientConfig;
import io.quorate.port.ApiException;
import io.quorate.port.SecretApi;
import io.quorate.serving.CaBundleTarget;
import io.quorate.serving.CaBundleTarget.CaBundle;
import io.quorate.serving.TlsServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One admission webhook of the operator. Every replica serves all of them on one port, also as a standby.
 *
 * @param caBundle reads the chart's webhook configuration
 * @param checkInterval how soon its CA bundle is repaired
 */
public record Webhook(String path, Responder responder, CaBundleTarget caBundle, Duration checkInterval) {
    private static final Logger LOG = LoggerFactory.getLogger(Webhook.class);

    /** Answers an AdmissionReview. */
    public interface Responder {
        /** @throws JsonProcessingException if the request is invalid */
        byte[] respond(InputStream request) throws IOException;
    }

    /**
     * Starts a server for the webhooks.
     *
     * @param port the TCP port, or 0 for any free port
     * @param webhooks the most important first. Its configuration names the host, and works whatever becomes of the others
     * @throws IllegalArgumentException if the port cannot be bound
     */
    public static TlsServer serve(int port, List<Webhook> webhooks, SecretApi secrets, Clock clock) {
        return new TlsServer(
                new TlsServer.Endpoint("QUORATE_WEBHOOK_PORT", port, "/", exchange -> handle(exchange, webhooks),
                        webhooks.getFirst().checkInterval()),
                () -> caBundle(webhooks), secrets, clock);
    }

    /** The other configurations get a copy of the first one's bundle. */
    private static CaBundle caBundle(List<Webhook> webhooks) {
        var first = webhooks.getFirst().caBundle().read();
        var others = webhooks.subList(1, webhooks.size());
        others.forEach(other -> other.publish(first.pem()));
        return new CaBundle(first.host(), first.pem(),
                first.update().andThen(pem -> others.forEach(other -> other.publish(pem))));
    }

    private void publish(String pem) {
        try {
            var bundle = caBundle.read();
            if (!pem.isEmpty() && !pem.equals(bundle.pem())) {
                bundle.update().accept(pem);
            }
        } catch (ApiException | IllegalStateException e) {
            LOG.warn("Cannot update the CA bundle of the webhook {}; retrying later: {}", path, e.getMessage());
        }
    }

    /** @param update receives the new value of the field {@code caBundle} */
    static CaBundle caBundleOf(WebhookClientConfig client, Consumer<String> update) {
        var pem = Optional.ofNullable(client.getCaBundle())
                .map(b -> new String(Base64.getDecoder().decode(b), StandardCharsets.US_ASCII)).orElse("");
        var host = client.getUrl() == null
                ? client.getService().getName() + "." + client.getService().getNamespace() + ".svc"
                : URI.create(client.getUrl()).getHost().replaceAll("[\\[\\]]", "");
        return new CaBundle(host, pem,
                next -> update.accept(Base64.getEncoder().encodeToString(next.getBytes(StandardCharsets.US_ASCII))));
    }

    private static void handle(HttpExchange exchange, List<Webhook> webhooks) throws IOException {
        try (exchange) {
            var webhook = webhooks.stream().filter(w -> w.path().equals(exchange.getRequestURI().getPath()))
                    .findFirst();
            if (webhook.isEmpty()) {
                reject(exchange, HttpURLConnection.HTTP_NOT_FOUND, "The operator serves no webhook at this path.");
                return;
            }
            try {
                send(exchange, HttpURLConnection.HTTP_OK, "application/json",
                        webhook.get().responder().respond(exchange.getRequestBody()));
            } catch (JsonProcessingException e) {
                reject(exchange, HttpURLConnection.HTTP_BAD_REQUEST,
                        "The request is rejected because it is not an AdmissionReview of a pod: "
                                + e.getOriginalMessage());
            }
        }
    }

    private static void reject(HttpExchange exchange, int code, String message) throws IOException {
        // Drain the request, because a client that is still sending does not read the response.
        exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
        send(exchange, code, "text/plain", message.getBytes(StandardCharsets.UTF_8));
    }

    private static void send(HttpExchange exchange, int code, String type, byte[] body) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.sendResponseHeaders(code, body.length);
        exchange.getResponseBody().write(body);
    }
}
