package io.quorate;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorate.serving.RequestLimits;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** {@code /healthz} and {@code /readyz} for the kubelet, {@code /leaderz} for people, {@code /metrics} for Prometheus. */
final class Probes implements AutoCloseable {

    private static final String DEAF = "the API server has not responded recently, or its responses cannot be decoded;"
            + " see the operator's log";
    private static final String UNTRUSTED = "the API server does not trust the webhook's certificate yet; see the"
            + " operator's log";

    private final HttpServer server;
    private final RequestLimits limits;

    /**
     * @param port 0: any free one
     * @param trusted whether API servers can ask this replica to put on the gate, where they do
     * @throws IllegalArgumentException if the port is taken
     */
    Probes(int port, LeadershipLoop operators, BooleanSupplier trusted, Supplier<String> metrics) {
        try {
            server = HttpServer.create(new InetSocketAddress(port), 0);
        } catch (IOException e) {
            throw new IllegalArgumentException("QUORATE_HTTP_PORT=" + port + " cannot be used (" + e.getMessage()
                    + "); choose another port, or 0 for any free port", e);
        }
        // Whoever sends half a request must not keep the kubelet waiting.
        limits = new RequestLimits(server);
        probe("/healthz", () -> operators.healthy() ? "" : DEAF);
        probe("/readyz", () -> !operators.ready() ? DEAF : trusted.getAsBoolean() ? "" : UNTRUSTED);
        probe("/leaderz", () -> operators.leads()
                ? ""
                : "standby: another replica is the leader, or no leader has been elected yet");
        limits.serve("/metrics", exchange -> {
            exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
            answer(exchange, HttpURLConnection.HTTP_OK, metrics.get());
        });
        server.start();
    }

    /** @param lacks what is missing; empty if all is well */
    private void probe(String path, Supplier<String> lacks) {
        limits.serve(path, exchange -> {
            var missing = lacks.get();
            answer(exchange, missing.isEmpty() ? HttpURLConnection.HTTP_OK : HttpURLConnection.HTTP_UNAVAILABLE,
                    missing.isEmpty() ? "ok" : missing);
        });
    }

    private static void answer(HttpExchange exchange, int code, String text) throws IOException {
        var bytes = text.getBytes(StandardCharsets.UTF_8);
        try (exchange) {
            exchange.sendResponseHeaders(code, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    /** Where it listens. */
    int port() { return server.getAddress().getPort(); }

    @Override
    public void close() { server.stop(0); }
}
