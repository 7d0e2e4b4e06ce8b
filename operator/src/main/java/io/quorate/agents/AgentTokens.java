package io.quorate.agents;

import io.quorate.port.AgentApi;
import io.quorate.port.ApiException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authenticates agents by their ServiceAccount tokens. Each token is verified with a TokenReview, and a successful
 * result is cached for an hour under the token's SHA-256 hash.
 */
public final class AgentTokens {

    private static final Logger LOG = LoggerFactory.getLogger(AgentTokens.class);
    /** The audience and the ServiceAccount must match the chart's DaemonSet. */
    private static final String AUDIENCE = "quorate";
    private static final String SERVICE_ACCOUNT = "quorate-agent";
    private static final String NODE_NAME_EXTRA = "authentication.kubernetes.io/node-name";
    private static final Duration CACHE_TTL = Duration.ofHours(1);

    private record CacheEntry(String node, Instant expiresAt) {}

    private final AgentApi api;
    private final String agentUser;
    private final Clock clock;
    private final Map<String, CacheEntry> cache = new HashMap<>();

    /** @param namespace the namespace of the operator and its agents */
    public AgentTokens(AgentApi api, String namespace, Clock clock) {
        this.api = api;
        agentUser = "system:serviceaccount:" + namespace + ":" + SERVICE_ACCOUNT;
        this.clock = clock;
    }

    /**
     * Returns the node of the agent that owns the token, or empty if the token cannot be verified as an agent's. The
     * method is synchronized so that a flood of invalid tokens causes only one TokenReview at a time.
     */
    public synchronized Optional<String> authenticate(String token) {
        var now = clock.instant();
        var hash = hash(token);
        var cached = cache.get(hash);
        if (cached != null && cached.expiresAt().isAfter(now)) {
            return Optional.of(cached.node());
        }
        cache.values().removeIf(entry -> !entry.expiresAt().isAfter(now));
        var node = review(token);
        node.ifPresent(n -> cache.put(hash, new CacheEntry(n, now.plus(CACHE_TTL))));
        return node;
    }

    private Optional<String> review(String token) {
        try {
            var status = api.review(token, AUDIENCE);
            var verifiedUser = Optional.ofNullable(status.getUser())
                    .filter(_ -> Boolean.TRUE.equals(status.getAuthenticated()))
                    // An authenticator that ignores audiences would accept tokens that were issued for other services.
                    .filter(_ -> status.getAudiences().contains(AUDIENCE))
                    .filter(u -> agentUser.equals(u.getUsername()));
            return verifiedUser.map(
                    u -> Optional.ofNullable(u.getExtra()).orElse(Map.of()).getOrDefault(NODE_NAME_EXTRA, List.of()))
                    .filter(nodes -> nodes.size() == 1).map(List::getFirst);
        } catch (ApiException e) {
            LOG.warn(
                    "Cannot verify an agent's token with a TokenReview; the request is rejected and the agent will retry: {}",
                    e.getMessage());
            return Optional.empty();
        }
    }

    private static String hash(String token) {
        try {
            return HexFormat.of().formatHex(
                    MessageDigest.getInstance("SHA-256").digest(token.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
