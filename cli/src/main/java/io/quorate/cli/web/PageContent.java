package io.quorate.cli.web;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.quorate.cli.access.Simulator;
import io.quorate.cli.model.ClusterView;
import io.quorate.cli.model.Scenario;
import io.quorate.core.forecast.Outage;
import io.quorate.cli.access.ErrorMessages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The page and its data. Everything from the cluster reaches the page as JSON, and the script inserts it only as text. */
public final class PageContent {

    /** Reading the whole cluster is expensive, so clicks on several nodes share one reading. */
    private static final Duration MAX_AGE = Duration.ofSeconds(15);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String STYLE = resource("page.css");
    private static final String SCRIPT = resource("page.js");
    /** Allows the page's own style and script, and requests to its own server. */
    private static final String POLICY = "default-src 'none'; style-src " + hash(STYLE) + "; script-src " + hash(SCRIPT)
            + "; connect-src 'self'; img-src data:; base-uri 'none'; form-action 'none'";

    /** @param namespace an empty text for all namespaces */
    private record State(String context, String namespace, ClusterView cluster) {}

    /** What the loss of a node would do, or why that cannot be told. */
    private record Loss(Scenario scenario, String error) {}

    /** The content of a page that has no server. */
    private record Export(State state, String time, Map<String, Loss> losses) {}

    private final String context;
    private final Optional<String> namespace;
    private final Supplier<Simulator> reader;
    private Simulator simulator;
    private long readAt;

    /** @param namespace empty for all namespaces */
    public PageContent(String context, Optional<String> namespace, Supplier<Simulator> reader) {
        this.context = context;
        this.namespace = namespace;
        this.reader = reader;
    }

    String livePage() { return page("null"); }

    String state(ClusterView cluster) { return json(new State(context, namespace.orElse(""), cluster)); }

    synchronized String loss(String node) {
        try {
            if (simulator == null || System.nanoTime() - readAt > MAX_AGE.toNanos()) {
                simulator = reader.get();
                readAt = System.nanoTime();
            }
            return json(loss(simulator, node));
        } catch (RuntimeException e) {
            return json(new Loss(null, ErrorMessages.describe(e)));
        }
    }

    private Loss loss(Simulator from, String node) {
        return new Loss(from.run(node, Outage.losing(List.of(node)), namespace), "");
    }

    /** Returns a page that works without a server. It includes the loss of each node if the user may simulate. */
    public String export(ClusterView cluster) {
        var losses = new TreeMap<String, Loss>();
        try {
            var reading = reader.get();
            cluster.nodes().forEach(node -> losses.put(node, loss(reading, node)));
        } catch (IllegalStateException | KubernetesClientException e) {
            cluster.nodes().forEach(node -> losses.put(node, new Loss(null, ErrorMessages.describe(e))));
        }
        // Inside a script element, no text may look like the start of a tag or a comment.
        return page(
                json(new Export(new State(context, namespace.orElse(""), cluster), Instant.now().toString(), losses))
                        .replace("<", "\\u003c"));
    }

    private static String page(String data) {
        return resource("page.html").replace("@POLICY@", POLICY).replace("@STYLE@", STYLE).replace("@SCRIPT@", SCRIPT)
                .replace("@DATA@", data);
    }

    private static String json(Object value) {
        try {
            return JSON.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the hash in the notation of a content security policy. */
    static String hash(String text) {
        try {
            return "'sha256-" + Base64.getEncoder().encodeToString(
                    MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8))) + "'";
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Browsers normalize line ends before they hash a script. */
    private static String resource(String name) {
        try (var stream = PageContent.class.getResourceAsStream(name)) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
