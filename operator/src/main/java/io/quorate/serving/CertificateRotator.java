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
 * Sees to it that those who call trust what this replica shows them. All replicas share one authority, in the chart's Secret;
 * whoever finds none there, or one that ends soon, makes the next.
 */
final class CertificateRotator {

    private static final Logger LOG = LoggerFactory.getLogger(CertificateRotator.class);
    private static final String CA_CERTIFICATES_KEY = "ca.crt";
    private static final String CA_PRIVATE_KEY = "ca.key";
    /** Longer than what an authority has signed is in use. */
    private static final Duration CA_RENEW_BEFORE = Duration.ofDays(180);
    private static final Duration SERVER_RENEW_BEFORE = Duration.ofDays(30);

    private final SecretApi api;
    private final CaBundleTarget target;
    private final ServingIdentity identity;
    private final Clock clock;

    CertificateRotator(SecretApi api, CaBundleTarget callers, ServingIdentity identity, Clock clock) {
        this.api = api;
        this.target = callers;
        this.identity = identity;
        this.clock = clock;
    }

    /**
     * To be called again and again: one look may do a part of it.
     *
     * @throws IllegalStateException if the chart's objects are not there
     */
    void reconcile() {
        // In this order nobody tells callers of an authority that another has replaced: the second update would fail.
        var known = target.read();
        var secret = SharedSecret.of(api);
        var authority = read(secret).filter(a -> isValidFor(a.current(), CA_RENEW_BEFORE)).orElseGet(() -> renew(secret));
        var trusted = authority.pem().equals(known.pem());
        if (!trusted) {
            known.update().accept(authority.pem());
        }
        var shown = identity.certificate().filter(i -> authority.certificates().contains(i.issuer()));
        // Callers hear of a new authority a moment later: until the next look they are shown what they know.
        if (shown.isEmpty() || trusted && !isUpToDate(shown.get(), authority, known.host())) {
            identity.setCertificate(authority.issue(known.host(), clock.instant()));
        }
    }

    private boolean isValidFor(X509Certificate certificate, Duration last) {
        return certificate.getNotAfter().toInstant().isAfter(clock.instant().plus(last));
    }

    private boolean isUpToDate(ServerCertificate issued, CertificateAuthority authority, String host) {
        return issued.issuer().equals(authority.current()) && issued.host().equals(host)
                && isValidFor(issued.certificate(), SERVER_RENEW_BEFORE);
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
            LOG.warn("Secret {} is unreadable and made anew: {}", SharedSecret.NAME, e.getMessage());
            return Optional.empty();
        }
    }

    /** Of two replicas that find none, the update of one fails; at its next look it reads what the other has made. */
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
