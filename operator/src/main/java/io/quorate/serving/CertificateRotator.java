package io.quorate.serving;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.quorate.port.SecretApi;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this replica's server certificate valid and trusted by its clients. All replicas share one CA, which is stored
 * in the chart's Secret. The first replica that finds the CA missing or close to expiry creates the next one.
 */
final class CertificateRotator {

    private static final Logger LOG = LoggerFactory.getLogger(CertificateRotator.class);
    private static final String CA_CERTIFICATES_KEY = "ca.crt";
    private static final String CA_PRIVATE_KEY = "ca.key";
    /** Longer than the validity of a server certificate, so that none outlives its CA. */
    private static final Duration CA_RENEW_BEFORE = Duration.ofDays(180);
    private static final Duration SERVER_RENEW_BEFORE = Duration.ofDays(30);

    private final SecretApi api;
    private final CaBundleTarget target;
    private final ServingIdentity identity;
    private final Clock clock;

    CertificateRotator(SecretApi api, CaBundleTarget target, ServingIdentity identity, Clock clock) {
        this.api = api;
        this.target = target;
        this.identity = identity;
        this.clock = clock;
    }

    /**
     * Renews the CA, the clients' CA bundle and the server certificate as needed. Call it periodically, because a CA
     * rotation takes two calls.
     *
     * @throws IllegalStateException if one of the chart's objects is missing
     */
    void reconcile() {
        // Read the bundle before the Secret. If another replica publishes a newer CA in between, the update of the
        // bundle below fails with a conflict instead of restoring the old CA.
        var bundle = target.read();
        var secret = SharedSecret.of(api);
        var authority = read(secret).filter(a -> isValidFor(a.current(), CA_RENEW_BEFORE))
                .orElseGet(() -> renew(secret));
        var published = authority.pem().equals(bundle.pem());
        if (!published) {
            bundle.update().accept(authority.pem());
        }
        var serving = identity.certificate().filter(i -> authority.certificates().contains(i.issuer()));
        // Clients see a new bundle with a delay, so the old server certificate stays in use until the next call.
        if (serving.isEmpty() || published && !isUpToDate(serving.get(), authority, bundle.host())) {
            identity.setCertificate(authority.issue(bundle.host(), clock.instant()));
        }
    }

    private boolean isValidFor(X509Certificate certificate, Duration remaining) {
        return certificate.getNotAfter().toInstant().isAfter(clock.instant().plus(remaining));
    }

    private boolean isUpToDate(ServerCertificate serving, CertificateAuthority authority, String host) {
        return serving.issuer().equals(authority.current()) && serving.host().equals(host)
                && isValidFor(serving.certificate(), SERVER_RENEW_BEFORE);
    }

    private static Optional<CertificateAuthority> read(Secret secret) {
        var data = Optional.ofNullable(secret.getData()).orElse(Map.of());
        if (!data.containsKey(CA_CERTIFICATES_KEY) || !data.containsKey(CA_PRIVATE_KEY)) {
            return Optional.empty();
        }
        try {
            return Optional.of(CertificateAuthority.read(Base64.getDecoder().decode(data.get(CA_CERTIFICATES_KEY)),
                    Base64.getDecoder().decode(data.get(CA_PRIVATE_KEY))));
        } catch (GeneralSecurityException e) {
            LOG.warn("Cannot parse the CA in Secret {}; replacing it with a new CA: {}", SharedSecret.NAME,
                    e.getMessage());
            return Optional.empty();
        }
    }

    /**
     * Creates and stores a new CA. If two replicas race, one gets a conflict and reads the other's CA when it retries.
     */
    private CertificateAuthority renew(Secret secret) {
        var next = CertificateAuthority.create(read(secret).map(CertificateAuthority::certificates).orElse(List.of()),
                clock.instant());
        api.update(new SecretBuilder(secret)
                .addToData(CA_CERTIFICATES_KEY, base64(next.pem().getBytes(StandardCharsets.US_ASCII)))
                .addToData(CA_PRIVATE_KEY, base64(next.key().getEncoded())).build());
        return next;
    }

    private static String base64(byte[] content) { return Base64.getEncoder().encodeToString(content); }
}
