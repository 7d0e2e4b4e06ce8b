package io.quorate.agents;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.quorate.core.spec.Declaration;
import io.quorate.core.state.Agents;
import io.quorate.json.Json;
import io.quorate.serving.RequestLimits;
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
 * Serves the agents' long poll. An agent posts a {@link SyncRequest}, and the {@link SyncResponse} is sent when the
 * node's assignments change or the poll times out. An agent receives only the assignments of its own node.
 */
public final class AgentSyncHandler implements HttpHandler {

    private static final Duration POLL_TIMEOUT = Duration.ofSeconds(20);
    /** Enough for the several hundred groups that a node can have. */
    private static final int MAX_BODY_BYTES = 1 << 20;
    private static final String BEARER = "Bearer ";

    /** The operations that the handler needs from the replica that is the leader. */
    public interface Leader {

        AgentRegistry registry();

        /**
         * Returns true only if the group is confirmed not to exist.
         *
         * @param name the group's namespace and name, as in {@code shop/orders-db}
         */
        boolean isDeleted(String name, String uid);

        /**
         * Notes that an agent has synced, so that new pods get the agent's CSI volume from now on.
         *
         * @param agentStarted whether the agent has not applied a response since it started
         */
        void onAgentSync(boolean agentStarted);

        /** Enqueues a group for reconciliation because its agents report a change. */
        void enqueue(Declaration group);

        /** Notes that the node's agent has become available, so that the node can become an owner. */
        void onAgentAvailable(String node);

        /** Reports that the group's pods were frozen on the node, and have resumed there. */
        void onFreeze(Declaration group, String node);

        /** Reports that packet loss has begun, or now concerns other owners. */
        default void onPacketLoss(LossyGroup lossy) {}
    }

    private final Supplier<Optional<Leader>> leader;
    private final Function<String, Optional<String>> authenticator;

    /**
     * @param leader supplies empty while this replica is a standby
     * @param authenticator maps a bearer token to the node of its agent, or to empty if it is not an agent's token
     */
    public AgentSyncHandler(Supplier<Optional<Leader>> leader, Function<String, Optional<String>> authenticator) {
        this.leader = leader;
        this.authenticator = authenticator;
    }

    boolean isStandby() { return leader.get().isEmpty(); }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            var currentLeader = leader.get();
            if (currentLeader.isEmpty()) {
                rejectUnread(exchange, HttpURLConnection.HTTP_UNAVAILABLE,
                        "This operator replica is a standby and does not serve agents. Retry with the leader.");
                // Agents come here when they have lost their leader. If this replica takes over, their tokens are cached by then.
                var _ = authenticate(exchange);
                return;
            }
            var node = authenticate(exchange);
            if (node.isEmpty()) {
                rejectUnread(exchange, HttpURLConnection.HTTP_UNAUTHORIZED,
                        "The request is rejected because its bearer token could not be verified as that of a quorate-agent pod on a node.");
                return;
            }
            RequestLimits.lift();
            var body = exchange.getRequestBody().readNBytes(MAX_BODY_BYTES + 1);
            if (body.length > MAX_BODY_BYTES) {
                send(exchange, HttpURLConnection.HTTP_ENTITY_TOO_LARGE,
                        "The request is rejected because its body is larger than " + MAX_BODY_BYTES + " bytes.");
            } else {
                sync(exchange, currentLeader.get(), node.get(), new String(body, StandardCharsets.UTF_8));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private Optional<String> authenticate(HttpExchange exchange) {
        return Optional.ofNullable(exchange.getRequestHeaders().getFirst("Authorization"))
                .filter(a -> a.startsWith(BEARER))
                .map(a -> a.substring(BEARER.length())).flatMap(authenticator);
    }

    private static void sync(HttpExchange exchange, Leader leader, String node, String body)
            throws IOException, InterruptedException {
        SyncRequest request;
        try {
            request = SyncRequest.read(body);
            var rejection = accept(leader, node, request);
            if (rejection.isPresent()) {
                send(exchange, HttpURLConnection.HTTP_CONFLICT, rejection.get());
                return;
            }
        } catch (IllegalArgumentException e) {
            send(exchange, HttpURLConnection.HTTP_BAD_REQUEST,
                    "The request is rejected because its body is not a valid sync request: " + e.getMessage());
            return;
        }
        send(exchange, HttpURLConnection.HTTP_OK,
                Json.write(awaitResponse(leader, node, request, exchange.getLocalAddress(), POLL_TIMEOUT)));
    }

    /**
     * Records an agent's request, and enqueues the groups whose observations have changed.
     *
     * @return the reason for rejecting the request, if another agent with the same node name takes precedence
     */
    public static Optional<String> accept(Leader leader, String node, SyncRequest request) {
        var duplicate = leader.registry().checkDuplicate(node, request);
        var rejection = duplicate.filter(c -> !c.preferred()).map(DuplicateNodeDetector.Duplicate::message);
        if (rejection.isEmpty()) {
            var before = leader.registry().presence(node);
            var lossyBefore = leader.registry().lossyGroups(node);
            leader.registry().thawedGroups(node, request).forEach(group -> leader.onFreeze(group, node));
            leader.registry().recordSync(node, duplicate.map(c -> request.withError(c.message())).orElse(request))
                    .forEach(leader::enqueue);
            leader.registry().lossyGroups(node).stream().filter(lossy -> !lossyBefore.contains(lossy))
                    .forEach(leader::onPacketLoss);
            leader.onAgentSync(request.knownVersion().isEmpty());
            if (before != Agents.Presence.CONNECTED && leader.registry().presence(node) == Agents.Presence.CONNECTED) {
                leader.onAgentAvailable(node);
            }
        }
        return rejection;
    }

    /**
     * Waits until the node's assignments differ from the version that the agent knows, or for at most {@code maxWait},
     * and builds the response.
     *
     * @param localAddress the address at which this replica received the request
     */
    public static SyncResponse awaitResponse(Leader leader, String node, SyncRequest request,
            InetSocketAddress localAddress,
            Duration maxWait) throws InterruptedException {
        var snapshot = leader.registry().await(node, request.knownVersion(), maxWait);
        var unassigned = request.groups().stream().filter(g -> !snapshot.assignments().containsKey(g.uid())).toList();
        return SyncResponse.of(localAddress, snapshot.version(), snapshot.assignments().values(),
                // A node must keep its vote for an epoch until a higher epoch exists. Otherwise it could vote twice.
                uids(unassigned, g -> leader.registry().epoch(g.uid()).orElse(0L) > g.epoch()),
                uids(unassigned,
                        g -> leader.registry().epoch(g.uid()).isEmpty() && leader.isDeleted(g.name(), g.uid())));
    }

    private static List<String> uids(List<SyncRequest.GroupState> groups, Predicate<SyncRequest.GroupState> condition) {
        return groups.stream().filter(condition).map(SyncRequest.GroupState::uid).toList();
    }

    /** Responds to a client that is not authenticated, without reading its request body or keeping its connection. */
    private static void rejectUnread(HttpExchange exchange, int code, String text) throws IOException {
        exchange.getResponseHeaders().set("Connection", "close");
        send(exchange, code, text);
    }

    private static void send(HttpExchange exchange, int code, String text) throws IOException {
        var bytes = text.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(code, bytes.length);
        exchange.getResponseBody().write(bytes);
        // Closing the exchange first waits for the rest of the request.
        exchange.getResponseBody().flush();
    }
}
