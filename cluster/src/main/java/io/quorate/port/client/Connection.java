package io.quorate.port.client;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.quorate.port.objects.CompactObjects;
import io.quorate.port.objects.Unreadable;
import java.time.Duration;

/** How the operator talks to its API server. */
public final class Connection {

    /** An API server tells each watch something once a minute, if only how far it is. */
    private static final Duration SILENCE = Duration.ofMinutes(3);
    /** For all clients: what it learns of the many classes costs more than most of what is read. */
    private static final KubernetesSerialization READER = new KubernetesSerialization(
            new ObjectMapper().registerModule(Unreadable.module()).registerModule(CompactObjects.module()), true);

    /** A Service keeps routing to a dead API server for up to 25 s. The next attempt may reach another. */
    private static final int CONNECT_TIMEOUT_MILLIS = 1000;
    /** It doubles after each failure, up to 8 s. */
    private static final int WATCH_RECONNECT_MILLIS = 250;

    private Connection() {}

    /** A client that trusts no connection for long, and no single object to be readable. */
    public static KubernetesClientBuilder to(Config config) {
        return to(config, SILENCE);
    }

    /** @param silence after which a connection on which an answer or an event is awaited counts as dead */
    public static KubernetesClientBuilder to(Config config, Duration silence) {
        // What fails is decided anew from what is there then, never merely sent again, and no thread waits for that.
        config.setRequestRetryBackoffLimit(0);
        if (System.getenv("KUBERNETES_CONNECTION_TIMEOUT") == null) {
            config.setConnectionTimeout(CONNECT_TIMEOUT_MILLIS);
        }
        if (System.getenv("KUBERNETES_WATCH_RECONNECTINTERVAL") == null) {
            config.setWatchReconnectInterval(WATCH_RECONNECT_MILLIS);
        }
        return new KubernetesClientBuilder().withConfig(config)
                .withKubernetesSerialization(READER)
                .withHttpClientBuilderConsumer(b -> b.addOrReplaceInterceptor("meter", new RequestMeter()))
                .withHttpClientFactory(new KeepaliveClientFactory(silence));
    }
}
