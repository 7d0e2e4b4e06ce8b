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
    private static final String TRUSTED = "quorate-agents";
    private static final String CERTIFICATES = "ca.crt";
    /** Agents go by what they were told last: nothing is urgent. */
    private static final Duration PAUSE = Duration.ofMinutes(5);
    private static final String HASH = "HmacSHA256";

    private AgentServer() {}

    /**
     * @param port 0: any free one
     * @param host by which agents call
     * @param namespace the operator's own
     * @throws IllegalArgumentException if the port is taken
     */
    public static TlsServer open(int port, String host, AgentSyncHandler desk, String namespace, Api api,
            SecretApi secrets, Clock clock) {
        return new TlsServer(new TlsServer.Door("QUORATE_AGENT_PORT", port, "/agents", desk, PAUSE),
                () -> agents(host, namespace, api), secrets, clock);
    }

    private static CaBundleTarget.Known agents(String host, String namespace, Api api) {
        var before = api.configMap(namespace, TRUSTED);
        var trusted = before.map(ConfigMap::getData).map(d -> d.get(CERTIFICATES)).orElse("");
        return new CaBundleTarget.Known(host, trusted, certificates -> {
            var next = new ConfigMapBuilder().withNewMetadata().withNamespace(namespace).withName(TRUSTED)
                    .addToLabels(Names.RECORD_LABEL, "agents").addToLabels("app.kubernetes.io/managed-by", "quorate")
                    .withResourceVersion(before.map(m -> m.getMetadata().getResourceVersion()).orElse(null))
                    .endMetadata().withData(Map.of(CERTIFICATES, certificates)).build();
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
    public static UnaryOperator<String> keys(SecretApi secrets) {
        var secret = new SecretKeySpec(SharedSecret.bytes(secrets, "groups.key"), HASH);
        return uid -> {
            try {
                var mac = Mac.getInstance(HASH);
                mac.init(secret);
                return Base64.getEncoder().encodeToString(mac.doFinal(uid.getBytes(StandardCharsets.UTF_8)));
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException(e);
            }
        };
    }
}
