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

/** Knows agents by their tokens. The API server vouches for each token, once an hour. */
public final class AgentTokens {

    private static final Logger LOG = LoggerFactory.getLogger(AgentTokens.class);
    /** As the chart has it. */
    private static final String AUDIENCE = "quorate";
    private static final String SERVICE_ACCOUNT = "quorate-agent";
    private static final String NODE_NAME_EXTRA = "authentication.kubernetes.io/node-name";
    private static final Duration CACHE_TTL = Duration.ofHours(1);

    private record CacheEntry(String node, Instant expiresAt) {}

    private final AgentApi api;
    private final String agentUser;
    private final Clock clock;
    private final Map<String, CacheEntry> cache = new HashMap<>();

    /** @param namespace the operator's own, where the agents are, too */
    public AgentTokens(AgentApi api, String namespace, Clock clock) {
        this.api = api;
        agentUser = "system:serviceaccount:" + namespace + ":" + SERVICE_ACCOUNT;
        this.clock = clock;
    }

    /** The node of the agent that has a token; empty for anybody else. One after the other: a flood of wrong ones stays here. */
    public synchronized Optional<String> authenticate(String token) {
        var now = clock.instant();
        var hash = hash(token);
        var there = cache.get(hash);
        if (there != null && there.expiresAt().isAfter(now)) {
            return Optional.of(there.node());
        }
        cache.values().removeIf(k -> !k.expiresAt().isAfter(now));
        var node = review(token);
        node.ifPresent(n -> cache.put(hash, new CacheEntry(n, now.plus(CACHE_TTL))));
        return node;
    }

    private Optional<String> review(String token) {
        try {
            var status = api.review(token, AUDIENCE);
            var who = Optional.ofNullable(status.getUser()).filter(_ -> Boolean.TRUE.equals(status.getAuthenticated()))
                    // One that knows no audiences would let all tokens pass.
                    .filter(_ -> status.getAudiences().contains(AUDIENCE)).filter(u -> agentUser.equals(u.getUsername()));
            return who.map(u -> Optional.ofNullable(u.getExtra()).orElse(Map.of()).getOrDefault(NODE_NAME_EXTRA, List.of()))
                    .filter(nodes -> nodes.size() == 1).map(List::getFirst);
        } catch (ApiException e) {
            LOG.warn("whose token is this? An agent asks again: {}", e.getMessage());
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
