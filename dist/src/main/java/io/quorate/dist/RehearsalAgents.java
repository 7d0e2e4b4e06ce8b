package io.quorate.dist;

import io.quorate.json.Json;
import io.quorate.wire.Assignment;
import io.quorate.wire.SyncRequest;
import io.quorate.wire.SyncResponse;
import io.quorate.wire.VotingConfigJson;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Sends the agents' reports to the operator. Every assignment takes effect at once, and no votes are exchanged. */
final class RehearsalAgents implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final URI operator;
    private final HttpClient client;
    private final Map<String, List<Assignment>> assignments = new HashMap<>();

    RehearsalAgents(int port, String caBundle) throws GeneralSecurityException, IOException {
        operator = URI.create("https://127.0.0.1:" + port + "/agents");
        var authorities = KeyStore.getInstance(KeyStore.getDefaultType());
        authorities.load(null, null);
        authorities.setCertificateEntry("ca", CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(caBundle.getBytes(StandardCharsets.US_ASCII))));
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(authorities);
        var tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        client = HttpClient.newBuilder().sslContext(tls).proxy(HttpClient.Builder.NO_PROXY).build();
    }

    /** Syncs each running node once. These nodes vote for whichever of them runs the group. */
    void sync(List<String> running) throws InterruptedException {
        var holder = running.stream().filter(node -> assignmentsOf(node).stream().anyMatch(a -> a.config().isPresent()))
                .findFirst().orElse("");
        for (var node : running) {
            var report = new SyncRequest(1, "127.0.0.1", 7412, "",
                    assignmentsOf(node).stream().map(a -> state(a, holder)).toList(), null, Set.of());
            var request = HttpRequest.newBuilder(operator).timeout(TIMEOUT).header("Authorization", "Bearer " + node)
                    .POST(BodyPublishers.ofString(Json.write(report))).build();
            try {
                var response = client.send(request, BodyHandlers.ofString());
                if (response.statusCode() == 200) {
                    assignments.put(node, SyncResponse.read(response.body()).assignments());
                }
            } catch (IOException e) {
                System.err.println("The operator does not serve the agent of " + node + " yet; retrying: " + e);
            }
        }
    }

    boolean areAllServed(List<String> nodes) { return assignments.keySet().containsAll(nodes); }

    private List<Assignment> assignmentsOf(String node) { return assignments.getOrDefault(node, List.of()); }

    private static SyncRequest.GroupState state(Assignment assignment, String holder) {
        var config = assignment.config();
        return new SyncRequest.GroupState(assignment.groupUid(), assignment.name(), assignment.epoch(),
                config.map(VotingConfigJson::of).orElse(null), config.isPresent(), assignment.pods(), Set.of(), holder,
                assignment.epochToSeal(), config.map(_ -> true).orElse(null), Set.of());
    }

    @Override
    public void close() { client.shutdownNow(); }
}
