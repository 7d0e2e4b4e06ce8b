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
    private static final String CERTIFICATES = "ca.crt";
    private static final String KEY = "ca.key";
    /** Longer than what an authority has signed is in use. */
    private static final Duration LAST_OF_AUTHORITY = Duration.ofDays(180);
    private static final Duration LAST_OF_ISSUED = Duration.ofDays(30);

    private final SecretApi api;
    private final CaBundleTarget callers;
    private final ServingIdentity identity;
    private final Clock clock;

    CertificateRotator(SecretApi api, CaBundleTarget callers, ServingIdentity identity, Clock clock) {
        this.api = api;
        this.callers = callers;
        this.identity = identity;
        this.clock = clock;
    }

    /**
     * To be called again and again: one look may do a part of it.
     *
     * @throws IllegalStateException if the chart's objects are not there
     */
    void look() {
        // In this order nobody tells callers of an authority that another has replaced: the second update would fail.
        var known = callers.known();
        var secret = SharedSecret.of(api);
        var authority = read(secret).filter(a -> lasts(a.own(), LAST_OF_AUTHORITY)).orElseGet(() -> renew(secret));
        var trusted = authority.pem().equals(known.certificates());
        if (!trusted) {
            known.tell().accept(authority.pem());
        }
        var shown = identity.shown().filter(i -> authority.certificates().contains(i.by()));
        // Callers hear of a new authority a moment later: until the next look they are shown what they know.
        if (shown.isEmpty() || trusted && !fits(shown.get(), authority, known.host())) {
            identity.show(authority.issue(known.host(), clock.instant()));
        }
    }

    private boolean lasts(X509Certificate certificate, Duration last) {
        return certificate.getNotAfter().toInstant().isAfter(clock.instant().plus(last));
    }

    private boolean fits(ServerCertificate issued, CertificateAuthority authority, String host) {
        return issued.by().equals(authority.own()) && issued.host().equals(host)
                && lasts(issued.certificate(), LAST_OF_ISSUED);
    }

    private static Optional<CertificateAuthority> read(Secret secret) {
        var data = Optional.ofNullable(secret.getData()).orElse(Map.of());
        if (!data.containsKey(CERTIFICATES) || !data.containsKey(KEY)) {
            return Optional.empty();
        }
        try {
            return Optional.of(CertificateAuthority.read(Base64.getDecoder().decode(data.get(CERTIFICATES)),
                    Base64.getDecoder().decode(data.get(KEY))));
        } catch (GeneralSecurityException e) {
            LOG.warn("Secret {} is unreadable and made anew: {}", SharedSecret.NAME, e.getMessage());
            return Optional.empty();
        }
    }

    /** Of two replicas that find none, the update of one fails; at its next look it reads what the other has made. */
    private CertificateAuthority renew(Secret secret) {
        var next = CertificateAuthority.make(read(secret).map(CertificateAuthority::certificates).orElse(List.of()),
                clock.instant());
        api.update(new SecretBuilder(secret)
                .addToData(CERTIFICATES, encoded(next.pem().getBytes(StandardCharsets.US_ASCII)))
                .addToData(KEY, encoded(next.key().getEncoded())).build());
        return next;
    }

    private static String encoded(byte[] content) { return Base64.getEncoder().encodeToString(content); }
}
