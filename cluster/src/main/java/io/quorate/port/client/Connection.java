package io.quorate.port.client;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.kubernetes.client.vertx.VertxHttpClientFactory;
import io.quorate.port.objects.CompactObjects;
import io.quorate.port.objects.Unreadable;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.client.WebClientOptions;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** How the operator talks to its API server. */
public final class Connection {

    /** An API server tells each watch something once a minute, if only how far it is. */
    private static final Duration SILENCE = Duration.ofMinutes(3);
    /** For all clients: what it learns of the many classes costs more than most of what is read. */
    private static final KubernetesSerialization READER = new KubernetesSerialization(
            new ObjectMapper().registerModule(Unreadable.module()).registerModule(CompactObjects.module()), true);

    static {
        // The JDK warns of the other way in which Netty would take memory.
        System.setProperty("io.netty.noUnsafe", "true");
    }

    private Connection() {}

    /** A client that trusts no connection for long, and no single object to be readable. */
    public static KubernetesClientBuilder to(Config config) {
        return to(config, SILENCE);
    }

    /** @param silence after which a connection on which an answer or an event is awaited counts as dead */
    public static KubernetesClientBuilder to(Config config, Duration silence) {
        // What fails is decided anew from what is there then, never merely sent again, and no thread waits for that.
        config.setRequestRetryBackoffLimit(0);
        return new KubernetesClientBuilder().withConfig(config)
                .withKubernetesSerialization(READER)
                .withHttpClientBuilderConsumer(b -> b.addOrReplaceInterceptor("meter", new RequestMeter()))
                .withHttpClientFactory(new VertxHttpClientFactory() {
                    @Override
                    protected void additionalConfig(WebClientOptions options) {
                        // All requests over one connection would wait together when that one is dead.
                        options.setProtocolVersion(HttpVersion.HTTP_1_1)
                                .setIdleTimeoutUnit(TimeUnit.MILLISECONDS)
                                .setReadIdleTimeout(Math.toIntExact(silence.toMillis()));
                    }
                });
    }
}
