package io.quorate.agents;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.quorate.api.v1alpha1.Names;
import io.quorate.port.Api;
import io.quorate.port.SecretApi;
import io.quorate.serving.CaBundleTarget;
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

/** Where agents reach the operator, and what both sides trust each other by. */
public final class AgentServer {

    /** The ConfigMap that the chart's agents have as a file: by its certificates they know the operator. */
    private static final String CA_CONFIG_MAP = "quorate-agents";
    private static final String CA_BUNDLE_KEY = "ca.crt";
    /** Agents go by what they were told last: nothing is urgent. */
    private static final Duration CA_CHECK_INTERVAL = Duration.ofMinutes(5);
    private static final String HMAC = "HmacSHA256";

    private AgentServer() {}

    /**
     * @param port 0: any free one
     * @param host by which agents call
     * @param namespace the operator's own
     * @throws IllegalArgumentException if the port is taken
     */
    public static TlsServer open(int port, String host, AgentSyncHandler desk, String namespace, Api api,
            SecretApi secrets, Clock clock) {
        return new TlsServer(new TlsServer.Endpoint("QUORATE_AGENT_PORT", port, "/agents", desk, CA_CHECK_INTERVAL),
                () -> caBundle(host, namespace, api), secrets, clock);
    }

    private static CaBundleTarget.CaBundle caBundle(String host, String namespace, Api api) {
        var before = api.configMap(namespace, CA_CONFIG_MAP);
        var trusted = before.map(ConfigMap::getData).map(d -> d.get(CA_BUNDLE_KEY)).orElse("");
        return new CaBundleTarget.CaBundle(host, trusted, certificates -> {
            var next = new ConfigMapBuilder().withNewMetadata().withNamespace(namespace).withName(CA_CONFIG_MAP)
                    .addToLabels(Names.RECORD_LABEL, "agents").addToLabels("app.kubernetes.io/managed-by", "quorate")
                    .withResourceVersion(before.map(m -> m.getMetadata().getResourceVersion()).orElse(null))
                    .endMetadata().withData(Map.of(CA_BUNDLE_KEY, certificates)).build();
            if (before.isPresent()) {
                api.update(next);
            } else {
                api.create(next);
            }
        });
    }

    /**
     * A key for each group's uid, the same in all replicas: by it the group's nodes know each other.
     *
     * @throws IllegalStateException if the chart's Secret is not there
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
