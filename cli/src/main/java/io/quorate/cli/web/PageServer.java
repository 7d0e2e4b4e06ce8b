package io.quorate.cli.web;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorate.cli.model.ClusterView;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Serves the page on 127.0.0.1. The data is read with the user's credentials, so every request needs the random token, which keeps
 * out the machine's other users, and a loopback name as its host, which keeps out web sites that rebind their DNS names.
 */
public final class PageServer implements AutoCloseable {

    private static final int TOKEN_BYTES = 16;
    private static final Pattern LOOPBACK_HOST = Pattern.compile("(127\\.0\\.0\\.1|localhost)(:\\d+)?");
    private static final String JSON = "application/json";

    private final HttpServer server;
    private final String prefix;
    private final Supplier<ClusterView> cluster;
    private final PageContent content;

    /** @param port 0 for any free port */
    public PageServer(int port, Supplier<ClusterView> cluster, PageContent content) throws IOException {
        this.cluster = cluster;
        this.content = content;
        var token = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(token);
        prefix = "/" + HexFormat.of().formatHex(token) + "/";
        server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port), 0, "/",
                this::handle);
        server.setExecutor(Thread::startVirtualThread);
        server.start();
    }

    public URI url() { return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + prefix); }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            var path = Objects.requireNonNullElse(exchange.getRequestURI().getPath(), "");
            if (!LOOPBACK_HOST.matcher(String.valueOf(exchange.getRequestHeaders().getFirst("Host"))).matches()
                    || !hasToken(path)) {
                send(exchange, HttpURLConnection.HTTP_FORBIDDEN, "text/plain",
                        "Open the address that kubectl quorate dashboard has printed.");
            } else if (!exchange.getRequestMethod().equals("GET")) {
                send(exchange, HttpURLConnection.HTTP_BAD_METHOD, "text/plain", "The page is read-only.");
            } else {
                route(exchange, path.substring(prefix.length()));
            }
        }
    }

    private boolean hasToken(String path) {
        return MessageDigest.isEqual(prefix.getBytes(StandardCharsets.UTF_8),
                path.substring(0, Math.min(path.length(), prefix.length())).getBytes(StandardCharsets.UTF_8));
    }

    private void route(HttpExchange exchange, String path) throws IOException {
        if (path.isEmpty()) {
            send(exchange, HttpURLConnection.HTTP_OK, "text/html", content.livePage());
        } else if (path.equals("state")) {
            var state = content.state(cluster.get());
            var version = '"' + PageContent.hash(state) + '"';
            exchange.getResponseHeaders().set("ETag", version);
            if (version.equals(exchange.getRequestHeaders().getFirst("If-None-Match"))) {
                exchange.sendResponseHeaders(HttpURLConnection.HTTP_NOT_MODIFIED, -1);
            } else {
                send(exchange, HttpURLConnection.HTTP_OK, JSON, state);
            }
        } else if (path.startsWith("loss/")) {
            send(exchange, HttpURLConnection.HTTP_OK, JSON, content.loss(path.substring("loss/".length())));
        } else {
            send(exchange, HttpURLConnection.HTTP_NOT_FOUND, "text/plain", "There is no such page.");
        }
    }

    private static void send(HttpExchange exchange, int code, String type, String body) throws IOException {
        Map.of("Content-Type", type + "; charset=utf-8", "Cache-Control", "no-store", "Referrer-Policy", "no-referrer",
                "X-Content-Type-Options", "nosniff", "X-Frame-Options", "DENY")
                .forEach(exchange.getResponseHeaders()::set);
        var bytes = body.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(code, bytes.length);
        exchange.getResponseBody().write(bytes);
    }

    @Override
    public void close() { server.stop(0); }
}
