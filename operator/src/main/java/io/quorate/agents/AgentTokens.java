package io.quorate.agents;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.json.Json;
import io.quorate.port.AgentApi;
import io.quorate.port.ApiException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authenticates agents by their ServiceAccount tokens. A token is verified with a TokenReview, and a successful result is cached under the
 * token's SHA-256 hash for ten minutes, or until the token expires. After a few reviews, a {@link TokenVerifier} takes over for the rest of
 * the ten minutes, so that the number of requests does not grow with the number of agents.
 */
public final class AgentTokens {

    private static final Logger LOG = LoggerFactory.getLogger(AgentTokens.class);
    /** The audience and the ServiceAccount must match the chart's DaemonSet. */
    private static final String AUDIENCE = "quorate";
    private static final String SERVICE_ACCOUNT = "quorate-agent";
    private static final String NODE_NAME_EXTRA = "authentication.kubernetes.io/node-name";
    private static final Duration CACHE_TTL = Duration.ofMinutes(10);
    /** Keeps a flood of invalid tokens from reaching the API server. The requests that wait are bounded by the server's limits. */
    private static final int MAX_CONCURRENT_REVIEWS = 2;

    /** In a small cluster, a snapshot would take more requests than it saves. */
    static final int REVIEWS_BEFORE_SNAPSHOT = 8;

    private record CacheEntry(String node, Instant expiresAt) {}

    /** The ten minutes that begin with a successful review. */
    private record Period(Instant end, int reviews, Optional<TokenVerifier> verifier) {}

    private final AgentApi api;
    private final String agentUser;
    private final Clock clock;
    private final Map<String, CacheEntry> cache = new ConcurrentHashMap<>();
    private final Semaphore reviews = new Semaphore(MAX_CONCURRENT_REVIEWS, true);
    private volatile Period period = new Period(Instant.MIN, 0, Optional.empty());

    /** @param namespace the namespace of the operator and its agents */
    public AgentTokens(AgentApi api, String namespace, Clock clock) {
        this.api = api;
        agentUser = "system:serviceaccount:" + namespace + ":" + SERVICE_ACCOUNT;
        this.clock = clock;
    }

    /**
     * Returns the node of the agent that owns the token, or empty if the token cannot be verified as an agent's or the thread is
     * interrupted. A cached token never waits for the reviews of others.
     */
    public Optional<String> authenticate(String token) {
        var now = clock.instant();
        var hash = hash(token);
        var cached = cache.get(hash);
        if (cached != null && cached.expiresAt().isAfter(now)) {
            return Optional.of(cached.node());
        }
        var verified = verify(token, now).or(() -> reviewInTurn(token, now));
        verified.ifPresent(entry -> {
            cache.values().removeIf(other -> !other.expiresAt().isAfter(now));
            cache.put(hash, new CacheEntry(entry.node(),
                    expiry(token).filter(entry.expiresAt()::isAfter).orElse(entry.expiresAt())));
        });
        return verified.map(CacheEntry::node);
    }

    /** The result is as old as the snapshot that it rests on. */
    private Optional<CacheEntry> verify(String token, Instant now) {
        var current = period;
        return current.verifier().filter(_ -> current.end().isAfter(now)).flatMap(verifier -> verifier.node(token, now))
                .map(node -> new CacheEntry(node, current.end()));
    }

    /** Counts a successful review, and takes the period's snapshot when there have been enough of them. */
    private synchronized void onReviewed(String token, Instant now) {
        var current = period.end().isAfter(now) ? period : new Period(now.plus(CACHE_TTL), 0, Optional.empty());
        var count = current.reviews() + 1;
        // A snapshot that failed is retried after twice as many reviews.
        var isDue = current.verifier().isEmpty() && count >= REVIEWS_BEFORE_SNAPSHOT && Integer.bitCount(count) == 1;
        period = new Period(current.end(), count, isDue ? snapshot(token, now) : current.verifier());
    }

    private Optional<TokenVerifier> snapshot(String reviewedToken, Instant now) {
        try {
            return api.tokenKeys().flatMap(
                    keys -> TokenVerifier.of(reviewedToken, AUDIENCE, keys, api.nodesOfPods(SERVICE_ACCOUNT), now));
        } catch (ApiException e) {
            LOG.info(
                    "Cannot read the API server's token keys or the agents' pods; each agent's token gets a TokenReview: {}",
                    e.getMessage());
            return Optional.empty();
        }
    }

    /** Reads the claim {@code exp} of a verified token, because a TokenReview does not report it. Empty if the token is not a JWT. */
    private static Optional<Instant> expiry(String token) {
        var parts = token.split("\\.", -1);
        if (parts.length != 3) {
            return Optional.empty();
        }
        try {
            var claims = Json.read(new String(Base64.getUrlDecoder().decode(parts[1]), StandardCharsets.UTF_8),
                    new TypeReference<JsonNode>() {
                    });
            return Optional.ofNullable(claims.get("exp")).map(seconds -> Instant.ofEpochSecond(seconds.asLong()));
        } catch (JsonProcessingException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private Optional<CacheEntry> reviewInTurn(String token, Instant now) {
        try {
            reviews.acquire();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
        try {
            // The snapshot may have been taken during the wait.
            return verify(token, now).or(() -> {
                var node = review(token);
                node.ifPresent(_ -> onReviewed(token, now));
                return node.map(n -> new CacheEntry(n, now.plus(CACHE_TTL)));
            });
        } finally {
            reviews.release();
        }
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
            // The server interrupts the requests that exceed its limits, and a flood must not fill the log.
            if (!Thread.currentThread().isInterrupted()) {
                LOG.warn(
                        "Cannot verify an agent's token with a TokenReview; the request is rejected and the agent will retry: {}",
                        e.getMessage());
            }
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
