package io.quorate.serving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.quorate.fixture.Manifests;
import io.quorate.port.ApiException;
import io.quorate.port.SecretApi;
import java.io.ByteArrayInputStream;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CertificateRotatorTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private static final String HOST = "quorate-webhook.ops.svc";

    private final FakeCluster objects = new FakeCluster();
    private final Replica first = new Replica();
    private final Replica second = new Replica();

    /** The chart's Secret, and whom callers trust, on an API server that knows conflicts. */
    private static final class FakeCluster implements SecretApi, CaBundleTarget {
        private Optional<Secret> secret = Optional.of(
                Manifests.read("{kind: Secret, metadata: {name: quorate-webhook, resourceVersion: '1'}}",
                        Secret.class));
        private String caBundle = "";
        private int bundleVersion;

        @Override
        public CaBundle read() {
            var version = bundleVersion;
            return new CaBundle(HOST, caBundle, certificates -> {
                failIf(version != bundleVersion);
                caBundle = certificates;
                bundleVersion++;
            });
        }

        @Override
        public Optional<Secret> secret(String name) {
            return secret.filter(s -> s.getMetadata().getName().equals(name)).map(Serialization::clone);
        }

        @Override
        public void update(Secret next) {
            var version = secret.orElseThrow().getMetadata().getResourceVersion();
            failIf(!version.equals(next.getMetadata().getResourceVersion()));
            secret = Optional.of(new SecretBuilder(next).editMetadata().withResourceVersion(version + "1").endMetadata()
                    .build());
        }

        private static void failIf(boolean overtaken) {
            if (overtaken) {
                throw new ApiException(HttpURLConnection.HTTP_CONFLICT, false, "the object has been modified", null);
            }
        }
    }

    /** One of several operators. */
    private final class Replica {
        private final ServingIdentity identity = new ServingIdentity();

        void reconcile(Instant now) { reconcile(objects, now); }

        void reconcile(SecretApi api, Instant now) {
            new CertificateRotator(api, objects, identity, Clock.fixed(now, ZoneOffset.UTC)).reconcile();
        }

        X509Certificate certificate() { return identity.certificate().orElseThrow().certificate(); }
    }

    @Test
    void callers_trust_every_replica_by_the_name_that_they_use() throws GeneralSecurityException {
        first.reconcile(START);
        second.reconcile(START);

        assertThat(isTrusted(objects.caBundle, first, START)).isTrue();
        assertThat(isTrusted(objects.caBundle, second, START)).isTrue();
        assertThat(first.certificate().getSubjectAlternativeNames()).containsExactly(List.of(2, HOST));
    }

    @Test
    void of_two_that_begin_at_once_one_makes_the_authority_and_the_other_takes_it() throws GeneralSecurityException {
        assertThatThrownBy(() -> second.reconcile(new RacingSecretApi(() -> first.reconcile(START)), START))
                .isInstanceOf(ApiException.class);
        second.reconcile(START);

        assertThat(isTrusted(objects.caBundle, first, START)).isTrue();
        assertThat(isTrusted(objects.caBundle, second, START)).isTrue();
    }

    /** Over ten years, with looks a month apart; callers go by what they were told before the last look, too. */
    @Test
    void whatever_is_renewed_callers_know_it_before_it_is_shown() throws GeneralSecurityException {
        first.reconcile(START);
        second.reconcile(START);
        var told = objects.caBundle;
        for (var now = START; now.isBefore(START.plus(Duration.ofDays(3650))); now = now.plus(Duration.ofDays(20))) {
            for (var replica : List.of(first, second)) {
                replica.reconcile(now);
                assertThat(isTrusted(told, first, now)).as("%s", now).isTrue();
                assertThat(isTrusted(told, second, now)).as("%s", now).isTrue();
                told = objects.caBundle;
            }
        }
        assertThat(certificates(told)).hasSize(2);
    }

    @Test
    void what_somebody_took_away_is_put_back() throws GeneralSecurityException {
        first.reconcile(START);
        var before = objects.caBundle;
        objects.caBundle = "";

        first.reconcile(START);

        assertThat(objects.caBundle).isEqualTo(before);
    }

    @Test
    void an_authority_that_is_unreadable_is_replaced_at_once() throws GeneralSecurityException {
        first.reconcile(START);
        second.reconcile(START);
        objects.update(new SecretBuilder(objects.secret("quorate-webhook").orElseThrow()).withData(
                Map.of("ca.crt", "bm9uZQ==", "ca.key", "bm9uZQ==")).build());

        first.reconcile(START);
        second.reconcile(START);

        assertThat(isTrusted(objects.caBundle, first, START)).isTrue();
        assertThat(isTrusted(objects.caBundle, second, START)).isTrue();
    }

    @Test
    void keys_are_made_once_and_outlast_the_authority() {
        var made = SharedSecret.bytes(objects, "groups.key");
        first.reconcile(START);

        assertThat(SharedSecret.bytes(objects, "groups.key")).isEqualTo(made);
        assertThat(SharedSecret.bytes(objects, "other.key")).isNotEqualTo(made);
    }

    @Test
    void what_is_not_installed_is_named() {
        objects.secret = Optional.empty();

        assertThatThrownBy(() -> first.reconcile(START))
                .hasMessage("Secret quorate-webhook is missing: install the chart again");
    }

    /** An API server where somebody else is quicker, once the Secret was read. */
    private final class RacingSecretApi implements SecretApi {
        private final Runnable other;

        RacingSecretApi(Runnable other) { this.other = other; }

        @Override
        public Optional<Secret> secret(String name) {
            var read = objects.secret(name);
            other.run();
            return read;
        }

        @Override
        public void update(Secret secret) { objects.update(secret); }
    }

    private static boolean isTrusted(String bundle, Replica replica, Instant now) throws GeneralSecurityException {
        var shown = replica.certificate();
        shown.checkValidity(Date.from(now));
        return certificates(bundle).stream().anyMatch(authority -> isSignedBy(authority, shown, now));
    }

    private static boolean isSignedBy(X509Certificate authority, X509Certificate shown, Instant now) {
        try {
            authority.checkValidity(Date.from(now));
            shown.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    private static List<X509Certificate> certificates(String bundle) throws GeneralSecurityException {
        return CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(bundle.getBytes(StandardCharsets.US_ASCII))).stream()
                .map(X509Certificate.class::cast).toList();
    }
}
