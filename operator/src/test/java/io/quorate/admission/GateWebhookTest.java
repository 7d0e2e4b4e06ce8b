package io.quorate.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhookConfiguration;
import io.quorate.serving.TlsServer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Clock;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Calls the webhook as an API server does: over TLS, trusting only the CA bundle of the webhook configuration. */
class GateWebhookTest {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final ChartObjects objects = new ChartObjects("{url: 'https://127.0.0.1/gate'}");
    private final TlsServer webhook = Webhook.serve(0, List.of(GateWebhook.of(() -> false, objects)), objects,
            Clock.systemUTC());
    private HttpClient apiServer;

    @BeforeEach
    void createClient() throws GeneralSecurityException, IOException {
        await("the CA bundle is published").ignoreExceptions().until(() -> objects.caBundle().length > 0);
        var store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        store.setCertificateEntry("authority", CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(objects.caBundle())));
        var managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        managers.init(store);
        var context = SSLContext.getInstance("TLS");
        context.init(null, managers.getTrustManagers(), null);
        apiServer = HttpClient.newBuilder().sslContext(context).build();
    }

    @AfterEach
    void close() {
        apiServer.close();
        webhook.close();
    }

    @Test
    void pod_is_allowed_and_gets_the_gate() throws Exception {
        var httpResponse = post("""
                {"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": {"uid": "7-7",
                  "operation": "CREATE", "object": {"kind": "Pod", "metadata": {"name": "db-0"}, "spec": {}}}}""");

        assertThat(httpResponse.statusCode()).isEqualTo(200);
        var response = JSON.readTree(httpResponse.body()).path("response");
        assertThat(response.path("uid").asText()).isEqualTo("7-7");
        assertThat(response.path("allowed").asBoolean()).isTrue();
        assertThat(response.path("patchType").asText()).isEqualTo("JSONPatch");
        assertThat(JSON.readTree(response.path("patch").binaryValue()).findValuesAsText("name"))
                .containsExactly("quorate.io/quorum");
    }

    @Test
    void request_that_is_not_a_review_of_a_pod_is_rejected_with_a_reason() throws Exception {
        assertRejected("", "not an AdmissionReview of a pod: No content");
        assertRejected("gate?", "not an AdmissionReview of a pod: Unrecognized token 'gate'");
        assertRejected("{}", "The field request is missing");
        assertRejected("{\"request\": {\"object\": {\"spec\": {}}}}", "The field request.uid is missing");
        assertRejected("{\"request\": {\"uid\": \"7\"}}", "The field request.object is missing");
        assertRejected("{\"request\": {\"uid\": \"7\", \"object\": {}}}", "The field request.object.spec is missing");
        assertRejected("{\"request\": {\"uid\": \"7\", \"object\": {\"spec\": {\"tolerations\": 1}}}}",
                "Cannot deserialize");
    }

    @Test
    void oversized_request_is_rejected() throws Exception {
        assertRejected("{\"more\": \"" + "x".repeat(4 << 20) + "\"}", "exceeds the maximum allowed");
        assertRejected("{\"more\": [" + "1,".repeat(300_000) + "1]}", "exceeds the maximum allowed");
    }

    @Test
    void error_for_a_port_in_use_names_the_setting() {
        assertThatThrownBy(() -> Webhook.serve(webhook.port(), List.of(GateWebhook.of(() -> false, objects)), objects,
                Clock.systemUTC()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("Cannot listen on port " + webhook.port() + " (")
                .hasMessageEndingWith("Set QUORATE_WEBHOOK_PORT to a free port");
    }

    @ParameterizedTest
    @CsvSource({"'{service: {name: quorate-webhook, namespace: ops, path: /gate}}', quorate-webhook.ops.svc",
            "{url: 'https://127.0.0.1:1234/gate'}, 127.0.0.1", "{url: 'https://[2001:db8::1]:1234/gate'}, 2001:db8::1"})
    void certificate_host_is_taken_from_the_client_config(String client, String host) {
        assertThat(GateWebhook.caBundle(new ChartObjects(client)).host()).isEqualTo(host);
    }

    @Test
    void error_for_a_missing_webhook_configuration_names_it() {
        objects.remove(MutatingWebhookConfiguration.class);

        assertThatThrownBy(() -> GateWebhook.caBundle(objects))
                .hasMessage("MutatingWebhookConfiguration quorate-gate is missing, so new pods of groups do not get "
                        + "the scheduling gate. Install the chart again");
    }

    private void assertRejected(String body, String message) throws Exception {
        var httpResponse = post(body);

        assertThat(httpResponse.statusCode()).isEqualTo(400);
        assertThat(httpResponse.body()).contains(message);
    }

    private HttpResponse<String> post(String body) throws Exception {
        return apiServer.send(HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + webhook.port() + "/gate"))
                .POST(BodyPublishers.ofString(body)).build(), BodyHandlers.ofString());
    }
}
