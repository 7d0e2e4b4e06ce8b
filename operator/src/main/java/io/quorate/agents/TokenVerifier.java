package io.quorate.agents;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.jose4j.jwa.AlgorithmConstraints.ConstraintType;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.NumericDate;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.jwt.consumer.JwtConsumerBuilder;
import org.jose4j.keys.resolvers.JwksVerificationKeyResolver;
import org.jose4j.lang.JoseException;

/**
 * Verifies agents' tokens without a request, by making the checks of a TokenReview against a snapshot: the signature, the issuer, the
 * audience, the lifetime, and that the token's service account and pod exist. A token that fails here may just be newer than the snapshot.
 */
record TokenVerifier(JwksVerificationKeyResolver keys, String audience, Map<String, String> nodesByPodUid,
        Account account) {

    /** The claims that all agents' tokens have in common. A recreated service account has another UID. */
    record Account(String issuer, String subject, String uid) {}

    /**
     * Returns a verifier for tokens of the same issuer and service account as the reviewed one, or empty if the keys do not verify that.
     *
     * @param reviewedToken a token that a TokenReview has just accepted as an agent's
     * @param keySet the API server's JSON Web Key Set
     * @param nodesByPodUid the agents' pods that exist
     */
    static Optional<TokenVerifier> of(String reviewedToken, String audience, String keySet,
            Map<String, String> nodesByPodUid, Instant now) {
        try {
            var keys = new JwksVerificationKeyResolver(new JsonWebKeySet(keySet).getJsonWebKeys());
            return claims(reviewedToken, keys, audience, now).flatMap(TokenVerifier::account)
                    .map(account -> new TokenVerifier(keys, audience, nodesByPodUid, account));
        } catch (JoseException _) {
            return Optional.empty();
        }
    }

    /** Returns the node of the agent that owns the token, or empty if the token needs a TokenReview. */
    Optional<String> node(String token, Instant now) {
        return claims(token, keys, audience, now).filter(claims -> account(claims).filter(account::equals).isPresent())
                .flatMap(claims -> boundUid(claims, "pod")).map(nodesByPodUid::get);
    }

    private static Optional<JwtClaims> claims(String token, JwksVerificationKeyResolver keys, String audience,
            Instant now) {
        try {
            return Optional.of(new JwtConsumerBuilder().setVerificationKeyResolver(keys)
                    .setJwsAlgorithmConstraints(ConstraintType.PERMIT, AlgorithmIdentifiers.RSA_USING_SHA256,
                            AlgorithmIdentifiers.ECDSA_USING_P256_CURVE_AND_SHA256,
                            AlgorithmIdentifiers.ECDSA_USING_P384_CURVE_AND_SHA384,
                            AlgorithmIdentifiers.ECDSA_USING_P521_CURVE_AND_SHA512)
                    .setExpectedAudience(audience).setRequireExpirationTime()
                    .setEvaluationTime(NumericDate.fromMilliseconds(now.toEpochMilli())).build()
                    .processToClaims(token));
        } catch (InvalidJwtException _) {
            return Optional.empty();
        }
    }

    private static Optional<Account> account(JwtClaims claims) {
        return boundUid(claims, "serviceaccount")
                .map(uid -> new Account(claims.getClaimValueAsString("iss"), claims.getClaimValueAsString("sub"), uid));
    }

    private static Optional<String> boundUid(JwtClaims claims, String kind) {
        return claims.getClaimValue("kubernetes.io") instanceof Map<?, ?> bound
                && bound.get(kind) instanceof Map<?, ?> object
                && object.get("uid") instanceof String uid ? Optional.of(uid) : Optional.empty();
    }
}
