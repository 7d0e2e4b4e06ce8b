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

    private final FakeCluster cluster = new FakeCluster();
    private final Replica first = new Replica();
    private final Replica second = new Replica();

    /** A fake API server with the chart's Secret and a CA bundle. It rejects stale updates with a conflict. */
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

        private static void failIf(boolean conflict) {
            if (conflict) {
                throw new ApiException(HttpURLConnection.HTTP_CONFLICT, false, "the object has been modified", null);
            }
        }
    }

    /** One operator replica. */
    private final class Replica {
        private final ServingIdentity identity = new ServingIdentity();

        void reconcile(Instant now) { reconcile(cluster, now); }

        void reconcile(SecretApi api, Instant now) {
            new CertificateRotator(api, cluster, identity, Clock.fixed(now, ZoneOffset.UTC)).reconcile();
        }

        X509Certificate certificate() { return identity.certificate().orElseThrow().certificate(); }
    }

    @Test
    void clients_trust_every_replica_under_the_configured_host() throws GeneralSecurityException {
        first.reconcile(START);
        second.reconcile(START);

        assertThat(isTrusted(cluster.caBundle, first, START)).isTrue();
        assertThat(isTrusted(cluster.caBundle, second, START)).isTrue();
        assertThat(first.certificate().getSubjectAlternativeNames()).containsExactly(List.of(2, HOST));
    }

    @Test
    void replicas_that_start_together_share_one_ca() throws GeneralSecurityException {
        assertThatThrownBy(() -> second.reconcile(new RacingSecretApi(() -> first.reconcile(START)), START))
                .isInstanceOf(ApiException.class);
        second.reconcile(START);

        assertThat(isTrusted(cluster.caBundle, first, START)).isTrue();
        assertThat(isTrusted(cluster.caBundle, second, START)).isTrue();
    }

    /** Runs for ten years in steps of 20 days. The bundle from before each step must still verify both replicas. */
    @Test
    void new_ca_is_published_before_its_certificates_are_served() throws GeneralSecurityException {
        first.reconcile(START);
        second.reconcile(START);
        var previousBundle = cluster.caBundle;
        for (var now = START; now.isBefore(START.plus(Duration.ofDays(3650))); now = now.plus(Duration.ofDays(20))) {
            for (var replica : List.of(first, second)) {
                replica.reconcile(now);
                assertThat(isTrusted(previousBundle, first, now)).as("%s", now).isTrue();
                assertThat(isTrusted(previousBundle, second, now)).as("%s", now).isTrue();
                previousBundle = cluster.caBundle;
            }
        }
        assertThat(certificates(previousBundle)).hasSize(2);
    }

    @Test
    void removed_ca_bundle_is_restored() throws GeneralSecurityException {
        first.reconcile(START);
        var before = cluster.caBundle;
        cluster.caBundle = "";

        first.reconcile(START);

        assertThat(cluster.caBundle).isEqualTo(before);
    }

    @Test
    void unreadable_ca_is_replaced_immediately() throws GeneralSecurityException {
        first.reconcile(START);
        second.reconcile(START);
        cluster.update(new SecretBuilder(cluster.secret("quorate-webhook").orElseThrow()).withData(
                Map.of("ca.crt", "bm9uZQ==", "ca.key", "bm9uZQ==")).build());

        first.reconcile(START);
        second.reconcile(START);

        assertThat(isTrusted(cluster.caBundle, first, START)).isTrue();
        assertThat(isTrusted(cluster.caBundle, second, START)).isTrue();
    }

    @Test
    void shared_keys_are_generated_once_and_survive_the_creation_of_the_ca() {
        var generated = SharedSecret.bytes(cluster, "groups.key");
        first.reconcile(START);

        assertThat(SharedSecret.bytes(cluster, "groups.key")).isEqualTo(generated);
        assertThat(SharedSecret.bytes(cluster, "other.key")).isNotEqualTo(generated);
    }

    @Test
    void error_for_a_missing_secret_names_it() {
        cluster.secret = Optional.empty();

        assertThatThrownBy(() -> first.reconcile(START))
                .hasMessage("Secret quorate-webhook is missing, so the operator cannot store its CA and keys. "
                        + "Install the chart again");
    }

    /** Lets another replica act between the read of the Secret and its update. */
    private final class RacingSecretApi implements SecretApi {
        private final Runnable other;

        RacingSecretApi(Runnable other) { this.other = other; }

        @Override
        public Optional<Secret> secret(String name) {
            var read = cluster.secret(name);
            other.run();
            return read;
        }

        @Override
        public void update(Secret secret) { cluster.update(secret); }
    }

    private static boolean isTrusted(String bundle, Replica replica, Instant now) throws GeneralSecurityException {
        var certificate = replica.certificate();
        certificate.checkValidity(Date.from(now));
        return certificates(bundle).stream().anyMatch(authority -> isSignedBy(authority, certificate, now));
    }

    private static boolean isSignedBy(X509Certificate authority, X509Certificate certificate, Instant now) {
        try {
            authority.checkValidity(Date.from(now));
            certificate.verify(authority.getPublicKey());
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
