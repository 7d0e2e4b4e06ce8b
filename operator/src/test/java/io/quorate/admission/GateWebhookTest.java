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
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** As an API server asks it: over TLS, trusting what the webhook's configuration says and nobody else. */
class GateWebhookTest {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final ChartObjects objects = new ChartObjects("{url: 'https://127.0.0.1/gate'}");
    private final TlsServer webhook = GateWebhook.open(0, () -> false, objects, objects, Clock.systemUTC());
    private HttpClient apiServer;

    @BeforeEach
    void trust() throws GeneralSecurityException, IOException {
        await("API servers are told whom to trust").ignoreExceptions().until(() -> objects.caBundle().length > 0);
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
    void a_pod_is_let_in_behind_the_gate() throws Exception {
        var answer = ask("""
                {"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": {"uid": "7-7",
                  "operation": "CREATE", "object": {"kind": "Pod", "metadata": {"name": "db-0"}, "spec": {}}}}""");

        assertThat(answer.statusCode()).isEqualTo(200);
        var response = JSON.readTree(answer.body()).path("response");
        assertThat(response.path("uid").asText()).isEqualTo("7-7");
        assertThat(response.path("allowed").asBoolean()).isTrue();
        assertThat(response.path("patchType").asText()).isEqualTo("JSONPatch");
        assertThat(JSON.readTree(response.path("patch").binaryValue()).findValuesAsText("name"))
                .containsExactly("quorate.io/quorum");
    }

    @Test
    void what_is_no_question_about_a_pod_is_told_and_no_pod_let_in() throws Exception {
        refused("", "no AdmissionReview of a pod: No content");
        refused("gate?", "no AdmissionReview of a pod: Unrecognized token 'gate'");
        refused("{}", "no request");
        refused("{\"request\": {\"object\": {\"spec\": {}}}}", "no request.uid");
        refused("{\"request\": {\"uid\": \"7\"}}", "no request.object");
        refused("{\"request\": {\"uid\": \"7\", \"object\": {}}}", "the pod has no spec");
        refused("{\"request\": {\"uid\": \"7\", \"object\": {\"spec\": {\"tolerations\": 1}}}}", "Cannot deserialize");
    }

    @Test
    void a_question_larger_than_any_pod_is_not_read() throws Exception {
        refused("{\"more\": \"" + "x".repeat(4 << 20) + "\"}", "exceeds the maximum allowed");
        refused("{\"more\": [" + "1,".repeat(300_000) + "1]}", "exceeds the maximum allowed");
    }

    @Test
    void a_port_that_is_taken_is_named() {
        assertThatThrownBy(() -> GateWebhook.open(webhook.port(), () -> false, objects, objects, Clock.systemUTC()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("QUORATE_WEBHOOK_PORT=" + webhook.port() + " cannot be used");
    }

    @ParameterizedTest
    @CsvSource({"'{service: {name: quorate-webhook, namespace: ops, path: /gate}}', quorate-webhook.ops.svc",
            "{url: 'https://127.0.0.1:1234/gate'}, 127.0.0.1", "{url: 'https://[2001:db8::1]:1234/gate'}, 2001:db8::1"})
    void it_shows_the_name_by_which_api_servers_call_it(String client, String host) {
        assertThat(GateWebhook.caBundle(new ChartObjects(client)).host()).isEqualTo(host);
    }

    @Test
    void a_configuration_that_is_not_installed_is_named() {
        objects.remove(MutatingWebhookConfiguration.class);

        assertThatThrownBy(() -> GateWebhook.caBundle(objects))
                .hasMessage("MutatingWebhookConfiguration quorate-gate is missing: install the chart again");
    }

    private void refused(String question, String told) throws Exception {
        var answer = ask(question);

        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(answer.body()).contains(told);
    }

    private HttpResponse<String> ask(String question) throws Exception {
        return apiServer.send(HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + webhook.port() + "/gate"))
                .POST(BodyPublishers.ofString(question)).build(), BodyHandlers.ofString());
    }
}
