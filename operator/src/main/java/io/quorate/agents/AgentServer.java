package io.quorate.agents;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.quorate.api.v1alpha1.Names;
import io.quorate.port.Api;
import io.quorate.port.SecretApi;
import io.quorate.serving.CaBundleTarget;
import io.quorate.serving.HandshakeFilter;
import io.quorate.serving.SharedSecret;
import io.quorate.serving.TlsServer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.function.UnaryOperator;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Sets up the HTTPS endpoint that agents sync with, and derives the keys with which agents authenticate each other. */
public final class AgentServer {

    /** The ConfigMap with the CA bundle. Agents mount it and use it to verify the operator's certificate. */
    private static final String CA_CONFIG_MAP = "quorate-agents";
    private static final String CA_BUNDLE_KEY = "ca.crt";
    /** A long interval is enough, because agents keep using their last assignments while they cannot sync. */
    private static final Duration CA_CHECK_INTERVAL = Duration.ofMinutes(5);
    private static final String HMAC = "HmacSHA256";

    private AgentServer() {}

    /**
     * Starts the endpoint.
     *
     * @param port the TCP port, or 0 for any free port
     * @param host the name or IP address that agents connect to
     * @param namespace the operator's namespace
     * @throws IllegalArgumentException if the port cannot be bound
     */
    public static TlsServer open(int port, String host, AgentSyncHandler handler, String namespace, Api api,
            SecretApi secrets, Clock clock) {
        return new TlsServer(
                new TlsServer.Endpoint("QUORATE_AGENT_PORT", port, "/agents", handler, CA_CHECK_INTERVAL,
                        HandshakeFilter.forLeaderSearch(handler::isStandby)),
                () -> caBundle(host, namespace, api), secrets, clock);
    }

    private static CaBundleTarget.CaBundle caBundle(String host, String namespace, Api api) {
        var existing = api.configMap(namespace, CA_CONFIG_MAP);
        var pem = existing.map(ConfigMap::getData).map(d -> d.get(CA_BUNDLE_KEY)).orElse("");
        return new CaBundleTarget.CaBundle(host, pem, certificates -> {
            var next = new ConfigMapBuilder().withNewMetadata().withNamespace(namespace).withName(CA_CONFIG_MAP)
                    .addToLabels(Names.RECORD_LABEL, "agents").addToLabels("app.kubernetes.io/managed-by", "quorate")
                    .withResourceVersion(existing.map(m -> m.getMetadata().getResourceVersion()).orElse(null))
                    .endMetadata().withData(Map.of(CA_BUNDLE_KEY, certificates)).build();
            if (existing.isPresent()) {
                api.update(next);
            } else {
                api.create(next);
            }
        });
    }

    /**
     * Returns a function from a group's UID, or the name of a pair of members, to an HMAC key for vote messages. The keys are derived from
     * the shared Secret, so every replica computes the same ones.
     *
     * @throws IllegalStateException if the chart's Secret is missing
     */
    public static UnaryOperator<String> groupKeys(SecretApi secrets) {
        var secret = new SecretKeySpec(SharedSecret.bytes(secrets, "groups.key"), HMAC);
        return uid -> {
            try {
                var mac = Mac.getInstance(HMAC);
                mac.init(secret);
                return Base64.getEncoder().encodeToString(mac.doFinal(uid.getBytes(StandardCharsets.UTF_8)));
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException(e);
            }
        };
    }
}
