package io.quorate.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.Pluralize;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/** An API server on loopback that serves fixed objects. It ignores namespaces and selectors, and treats a POST as a dry run. */
final class SnapshotServer implements AutoCloseable {

    private final JsonNode objects;
    private final HttpServer server;

    SnapshotServer(JsonNode objects) throws IOException {
        this.objects = objects;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::handle);
        server.start();
    }

    Path writeKubeconfig(Path directory) throws IOException {
        return Files.writeString(directory.resolve("kubeconfig"), """
                current-context: snapshot
                contexts: [{name: snapshot, context: {cluster: snapshot}}]
                clusters: [{name: snapshot, cluster: {server: "http://127.0.0.1:%d"}}]
                """.formatted(server.getAddress().getPort()));
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            var body = exchange.getRequestMethod().equals("POST")
                    ? Optional.of(exchange.getRequestBody().readAllBytes())
                    : get(exchange.getRequestURI().getPath()).map(o -> o.toString().getBytes(StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(body.isPresent() ? 200 : 404, 0);
            exchange.getResponseBody().write(body.orElse(new byte[0]));
        }
    }

    private Optional<JsonNode> get(String path) {
        var pluralAndName = path.replaceFirst("/(api|apis/[^/]+)/[^/]+/(namespaces/[^/]+/)?", "").split("/", -1);
        var ofKind = objects.valueStream().filter(
                o -> Pluralize.toPlural(o.get("kind").asText().toLowerCase(Locale.ROOT)).equals(pluralAndName[0]));
        if (pluralAndName.length > 1) {
            return ofKind.filter(o -> o.at("/metadata/name").asText().equals(pluralAndName[1])).findFirst();
        }
        var list = JsonNodeFactory.instance.objectNode();
        list.putObject("metadata");
        list.putArray("items").addAll(ofKind.toList());
        return Optional.of(list);
    }

    @Override
    public void close() { server.stop(0); }
}
