package io.quorate.agents;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.Consumer;
import org.jose4j.jwk.EcJwkGenerator;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.NumericDate;
import org.jose4j.keys.EllipticCurves;
import org.jose4j.lang.JoseException;

/** Issues agents' tokens with the claims that an API server writes, under a key of its own. */
final class SignedTokens {

    static final Instant ISSUED = Instant.parse("2026-01-01T00:00:00Z");

    private final PublicJsonWebKey key;

    SignedTokens() {
        try {
            key = EcJwkGenerator.generateJwk(EllipticCurves.P256);
        } catch (JoseException e) {
            throw new IllegalStateException(e);
        }
    }

    String keySet() { return new JsonWebKeySet(key).toJson(JsonWebKey.OutputControlLevel.PUBLIC_ONLY); }

    String of(String podUid) { return of(podUid, _ -> {}); }

    String of(String podUid, Consumer<JwtClaims> change) {
        var claims = new JwtClaims();
        claims.setIssuer("https://kubernetes.default.svc");
        claims.setSubject("system:serviceaccount:ops:quorate-agent");
        claims.setAudience("quorate");
        claims.setExpirationTime(NumericDate.fromSeconds(ISSUED.plus(Duration.ofHours(1)).getEpochSecond()));
        claims.setClaim("kubernetes.io", bound("account", podUid));
        change.accept(claims);
        var token = new JsonWebSignature();
        token.setAlgorithmHeaderValue(AlgorithmIdentifiers.ECDSA_USING_P256_CURVE_AND_SHA256);
        token.setKey(key.getPrivateKey());
        token.setPayload(claims.toJson());
        try {
            return token.getCompactSerialization();
        } catch (JoseException e) {
            throw new IllegalStateException(e);
        }
    }

    static Map<String, Map<String, String>> bound(String accountUid, String podUid) {
        return Map.of("serviceaccount", Map.of("uid", accountUid), "pod", Map.of("uid", podUid));
    }
}
