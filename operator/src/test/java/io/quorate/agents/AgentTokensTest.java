package io.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.authentication.TokenReviewStatus;
import io.quorate.fixture.Manifests;
import io.quorate.port.AgentApi;
import io.quorate.port.ApiException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AgentTokensTest {

    private static final String AGENT = "{authenticated: true, audiences: [quorate], user: {username: "
            + "'system:serviceaccount:ops:quorate-agent', extra: {authentication.kubernetes.io/node-name: [w1]}}}";

    private final Map<String, String> reviews = new HashMap<>(Map.of("token", AGENT));
    private final List<String> reviewedAudiences = new ArrayList<>();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final SignedTokens issuer = new SignedTokens();
    private final Map<String, String> pods = new HashMap<>();
    private Supplier<String> keys = issuer::keySet;
    private final AgentTokens tokens = new AgentTokens(api(this::review), "ops", new Clock() {
        @Override
        public ZoneOffset getZone() { return ZoneOffset.UTC; }

        @Override
        public Clock withZone(java.time.ZoneId zone) { return this; }

        @Override
        public Instant instant() { return now; }
    });

    private TokenReviewStatus review(String token, String audience) {
        reviewedAudiences.add(audience);
        if (!reviews.containsKey(token)) {
            throw new ApiException(0, false, "no answer", null);
        }
        return Manifests.read(reviews.get(token), TokenReviewStatus.class);
    }

    private AgentApi api(BiFunction<String, String, TokenReviewStatus> reviewer) {
        return new AgentApi() {
            @Override
            public TokenReviewStatus review(String token, String audience) { return reviewer.apply(token, audience); }

            @Override
            public Optional<String> tokenKeys() { return Optional.of(keys.get()); }

            @Override
            public Map<String, String> nodesOfPods(String serviceAccount) { return Map.copyOf(pods); }
        };
    }

    /** Returns the tokens of agents on the nodes w0, w1 and so on. */
    private List<String> agents(int count) {
        var all = IntStream.range(0, count).mapToObj(i -> issuer.of("pod-" + i)).toList();
        for (var i = 0; i < count; i++) {
            pods.put("pod-" + i, "w" + i);
            reviews.put(all.get(i), AGENT.replace("w1", "w" + i));
        }
        return all;
    }

    private void assertAuthenticated(List<String> agents) {
        IntStream.range(0, agents.size())
                .forEach(i -> assertThat(tokens.authenticate(agents.get(i))).contains("w" + i));
    }

    @Test
    void the_number_of_reviews_does_not_grow_with_the_number_of_agents() {
        var agents = agents(40);

        assertAuthenticated(agents);
        now = now.plus(Duration.ofMinutes(10));
        assertAuthenticated(agents);

        assertThat(reviewedAudiences).hasSize(2 * AgentTokens.REVIEWS_BEFORE_SNAPSHOT);
    }

    @Test
    void token_of_a_deleted_pod_is_rejected_ten_minutes_after_the_snapshot_that_had_the_pod() {
        var agents = agents(20);
        assertAuthenticated(agents.subList(0, 19));
        reviews.put(agents.getLast(), "{authenticated: false, error: 'the pod is gone'}");

        now = now.plus(Duration.ofMinutes(9));
        assertThat(tokens.authenticate(agents.getLast())).isPresent();
        now = now.plus(Duration.ofMinutes(1));
        assertThat(tokens.authenticate(agents.getLast())).isEmpty();
    }

    @Test
    void a_snapshot_that_failed_is_retried() {
        keys = () -> {
            keys = issuer::keySet;
            throw new ApiException(429, false, "too many requests", null);
        };

        assertAuthenticated(agents(40));

        assertThat(reviewedAudiences).hasSize(2 * AgentTokens.REVIEWS_BEFORE_SNAPSHOT);
    }

    @Test
    void each_token_is_reviewed_where_the_keys_cannot_be_read() {
        keys = () -> {
            throw new ApiException(403, false, "forbidden", null);
        };

        assertAuthenticated(agents(20));

        assertThat(reviewedAudiences).hasSize(20);
    }

    @Test
    void token_is_reviewed_every_ten_minutes() {
        assertThat(tokens.authenticate("token")).contains("w1");
        now = now.plus(Duration.ofMinutes(9));
        assertThat(tokens.authenticate("token")).contains("w1");
        assertThat(reviewedAudiences).containsExactly("quorate");

        now = now.plus(Duration.ofMinutes(1));
        reviews.put("token", "{authenticated: false, error: 'the pod is gone'}");
        assertThat(tokens.authenticate("token")).isEmpty();
    }

    @Test
    void only_cached_tokens_are_accepted_while_the_api_server_is_unavailable() {
        assertThat(tokens.authenticate("token")).contains("w1");

        reviews.clear();

        assertThat(tokens.authenticate("token")).contains("w1");
        assertThat(tokens.authenticate("other")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"authenticated: false", "audiences: []", "audiences: [https://kubernetes.default.svc]",
            "user: {username: 'system:serviceaccount:shop:quorate-agent', extra: {authentication.kubernetes.io/node-name: [w1]}}",
            "user: {username: 'system:serviceaccount:ops:quorate', extra: {authentication.kubernetes.io/node-name: [w1]}}",
            "user: {username: 'system:serviceaccount:ops:quorate-agent'}"})
    void token_that_is_not_an_agents_on_a_node_is_rejected(String override) {
        var key = override.substring(0, override.indexOf(':'));
        var fields = Map.of("authenticated", "authenticated: true", "audiences", "audiences: [quorate]", "user",
                AGENT.substring(AGENT.indexOf("user: "), AGENT.length() - 1));
        reviews.put("token", fields.entrySet().stream().map(f -> f.getKey().equals(key) ? override : f.getValue())
                .reduce((a, b) -> a + ", " + b).map(f -> "{" + f + "}").orElseThrow());

        assertThat(tokens.authenticate("token")).isEmpty();
    }

    @Test
    void token_is_not_cached_beyond_its_expiry() {
        var claims = "{\"exp\": " + now.plusSeconds(30).getEpochSecond() + "}";
        var token = "header."
                + Base64.getUrlEncoder().withoutPadding().encodeToString(claims.getBytes(StandardCharsets.UTF_8))
                + ".signature";
        reviews.put(token, AGENT);
        assertThat(tokens.authenticate(token)).contains("w1");

        reviews.put(token, "{authenticated: false, error: 'the token has expired'}");
        now = now.plusSeconds(29);
        assertThat(tokens.authenticate(token)).contains("w1");
        now = now.plusSeconds(1);
        assertThat(tokens.authenticate(token)).isEmpty();
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void cached_token_does_not_wait_for_a_flood_and_only_two_reviews_run_at_once() {
        var apiServerResponds = new CompletableFuture<Boolean>();
        var started = new AtomicInteger();
        var flooded = new AgentTokens(api((token, _) -> {
            if (token.equals("token")) {
                return Manifests.read(AGENT, TokenReviewStatus.class);
            }
            started.incrementAndGet();
            apiServerResponds.join();
            return new TokenReviewStatus();
        }), "ops", Clock.systemUTC());
        assertThat(flooded.authenticate("token")).contains("w1");
        var flood = IntStream.range(0, 20)
                .mapToObj(i -> Thread.startVirtualThread(() -> flooded.authenticate("wrong-" + i))).toList();
        try {
            await().until(
                    () -> started.get() >= 2 && flood.stream().allMatch(t -> t.getState() == Thread.State.WAITING));

            assertThat(flooded.authenticate("token")).contains("w1");
            assertThat(started).hasValue(2);
        } finally {
            apiServerResponds.complete(true);
        }
    }
}
