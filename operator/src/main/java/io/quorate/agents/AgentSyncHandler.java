package io.quorate.agents;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.quorate.core.spec.Declaration;
import io.quorate.json.Json;
import io.quorate.wire.SyncRequest;
import io.quorate.wire.SyncResponse;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Where agents ask what there is to do: each question waits until there is something new. A node is told of its own groups, and of
 * nothing else.
 */
public final class AgentSyncHandler implements HttpHandler {

    private static final Duration POLL_TIMEOUT = Duration.ofSeconds(20);
    /** A node has some hundred groups at most. */
    private static final int MAX_BODY_BYTES = 1 << 20;
    private static final String BEARER = "Bearer ";

    /** The operator that looks after groups now. */
    public interface Leader {

        AgentRegistry registry();

        /**
         * Whether a group does not exist any more, for sure.
         *
         * @param name its namespace and name, as in {@code shop/orders-db}
         */
        boolean isDeleted(String name, String uid);

        /**
         * Has new pods wait for agents, as there are some.
         *
         * @param begins whether this one was told nothing yet
         */
        void onAgentSync(boolean begins);

        /** Looks at a group anew: its agents say something else. */
        void enqueue(Declaration group);
    }

    private final Supplier<Optional<Leader>> leader;
    private final Function<String, Optional<String>> authenticator;

    /**
     * @param leader empty while this replica stands by
     * @param nodes the node of the agent that has a token; empty for anybody else
     */
    public AgentSyncHandler(Supplier<Optional<Leader>> leader, Function<String, Optional<String>> nodes) {
        this.leader = leader;
        this.authenticator = nodes;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            var body = exchange.getRequestBody().readNBytes(MAX_BODY_BYTES + 1);
            var leads = leader.get();
            if (leads.isEmpty()) {
                send(exchange, HttpURLConnection.HTTP_UNAVAILABLE, "stands by: ask another replica");
                return;
            }
            var node = Optional.ofNullable(exchange.getRequestHeaders().getFirst("Authorization"))
                    .filter(a -> a.startsWith(BEARER)).map(a -> a.substring(BEARER.length())).flatMap(authenticator);
            if (node.isEmpty()) {
                send(exchange, HttpURLConnection.HTTP_UNAUTHORIZED, "the token is not that of an agent on a node");
            } else if (body.length > MAX_BODY_BYTES) {
                send(exchange, HttpURLConnection.HTTP_ENTITY_TOO_LARGE, "larger than " + MAX_BODY_BYTES + " bytes");
            } else {
                sync(exchange, leads.get(), node.get(), new String(body, StandardCharsets.UTF_8));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static void sync(HttpExchange exchange, Leader leader, String node, String question)
            throws IOException, InterruptedException {
        SyncRequest report;
        try {
            report = SyncRequest.read(question);
            var refusal = accept(leader, node, report);
            if (refusal.isPresent()) {
                send(exchange, HttpURLConnection.HTTP_CONFLICT, refusal.get());
                return;
            }
        } catch (IllegalArgumentException e) {
            send(exchange, HttpURLConnection.HTTP_BAD_REQUEST, "no report of an agent: " + e.getMessage());
            return;
        }
        send(exchange, HttpURLConnection.HTTP_OK,
                Json.write(awaitResponse(leader, node, report, exchange.getLocalAddress(), POLL_TIMEOUT)));
    }

    /**
     * Groups of which a node's agent says something new are looked at.
     *
     * @return why this agent is not heard, and is to be told nothing
     */
    public static Optional<String> accept(Leader leader, String node, SyncRequest report) {
        var clash = leader.registry().checkDuplicate(node, report);
        var refusal = clash.filter(c -> !c.preferred()).map(DuplicateNodeDetector.Duplicate::message);
        if (refusal.isEmpty()) {
            leader.registry().recordSync(node, clash.map(c -> report.withError(c.message())).orElse(report))
                    .forEach(leader::enqueue);
            leader.onAgentSync(report.knownVersion().isEmpty());
        }
        return refusal;
    }

    /**
     * What an agent is to know, once that is something else than what it knows, or after a while.
     *
     * @param here where it was asked
     */
    public static SyncResponse awaitResponse(Leader leader, String node, SyncRequest report, InetSocketAddress here,
            Duration patience) throws InterruptedException {
        var told = leader.registry().await(node, report.knownVersion(), patience);
        var untold = report.groups().stream().filter(g -> !told.assignments().containsKey(g.uid())).toList();
        return SyncResponse.of(here, told.version(), told.assignments().values(),
                // A node that votes on an epoch goes on to do so until there is a later one.
                uids(untold, g -> leader.registry().epoch(g.uid()).orElse(0) > g.epoch()),
                uids(untold, g -> leader.registry().epoch(g.uid()).isEmpty() && leader.isDeleted(g.name(), g.uid())));
    }

    private static List<String> uids(List<SyncRequest.GroupState> groups, Predicate<SyncRequest.GroupState> which) {
        return groups.stream().filter(which).map(SyncRequest.GroupState::uid).toList();
    }

    private static void send(HttpExchange exchange, int code, String text) throws IOException {
        var bytes = text.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(code, bytes.length);
        exchange.getResponseBody().write(bytes);
    }
}
