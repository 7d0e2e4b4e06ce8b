package io.quorate.agents;

import static io.quorate.agents.SignedTokens.ISSUED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jose4j.jwt.JwtClaims;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TokenVerifierTest {

    private static final Map<String, String> PODS = Map.of("pod-1", "w1", "pod-2", "w2");

    private final SignedTokens issuer = new SignedTokens();
    private final TokenVerifier verifier = TokenVerifier
            .of(issuer.of("pod-1"), "quorate", issuer.keySet(), PODS, ISSUED).orElseThrow();

    @Test
    void token_of_another_agent_names_its_node_until_it_expires() {
        assertThat(verifier.node(issuer.of("pod-2"), ISSUED.plus(Duration.ofMinutes(59)))).contains("w2");
        assertThat(verifier.node(issuer.of("pod-2"), ISSUED.plus(Duration.ofMinutes(60)))).isEmpty();
    }

    static Stream<Named<Consumer<JwtClaims>>> wrongClaims() {
        return Stream.of(named("audience", c -> c.setAudience("vault")),
                named("issuer", c -> c.setIssuer("https://other.example")),
                named("subject", c -> c.setSubject("system:serviceaccount:shop:quorate-agent")),
                named("no expiry", c -> c.unsetClaim("exp")),
                named("deleted account", c -> c.setClaim("kubernetes.io", SignedTokens.bound("former", "pod-2"))),
                named("deleted pod", c -> c.setClaim("kubernetes.io", SignedTokens.bound("account", "pod-3"))),
                named("no pod", c -> c.setClaim("kubernetes.io", Map.of("serviceaccount", Map.of("uid", "account")))));
    }

    @ParameterizedTest
    @MethodSource("wrongClaims")
    void signed_token_with_a_wrong_claim_is_not_accepted(Consumer<JwtClaims> change) {
        assertThat(verifier.node(issuer.of("pod-2", change), ISSUED)).isEmpty();
    }

    @Test
    void token_without_the_api_servers_signature_is_not_accepted() {
        var claims = issuer.of("pod-2").split("\\.", -1)[1];
        var unsigned = Base64.getUrlEncoder().withoutPadding()
                .encodeToString("{\"alg\":\"none\"}".getBytes(StandardCharsets.UTF_8));

        assertThat(Stream.of(new SignedTokens().of("pod-2"), unsigned + "." + claims + ".", "", "a.b.c"))
                .allSatisfy(token -> assertThat(verifier.node(token, ISSUED)).isEmpty());
    }

    @Test
    void keys_that_do_not_verify_the_reviewed_token_give_no_verifier() {
        assertThat(Stream.of(new SignedTokens().keySet(), "{}", "<html>"))
                .allSatisfy(keys -> assertThat(TokenVerifier.of(issuer.of("pod-1"), "quorate", keys, PODS, ISSUED))
                        .isEmpty());
    }
}
