package io.quorate.port.client;

import io.fabric8.kubernetes.client.vertx.VertxHttpClientFactory;
import io.netty.channel.epoll.Epoll;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.client.WebClientOptions;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Creates HTTP clients that notice a dead peer. A machine that loses power resets no connection, so the kernel probes each idle one every
 * second, and closes any whose probes or data go unacknowledged. The peer's kernel sends these acknowledgements, so they cost no API
 * requests, and a server that is merely slow or stalled keeps its connections.
 */
public final class KeepaliveClientFactory extends VertxHttpClientFactory {
    public static final Duration DEAD_PEER_TIMEOUT = Duration.ofSeconds(3);
    private static final Vertx VERTX = createVertx();

    private final Duration readTimeout;

    /** @param readTimeout closes a connection that delivers nothing although its peer is alive, as a proxy may be; zero for never */
    public KeepaliveClientFactory(Duration readTimeout) {
        super(VERTX);
        this.readTimeout = readTimeout;
    }

    /** Has fabric8's settings, and Netty's epoll transport, because the JDK cannot set {@code TCP_USER_TIMEOUT}. */
    private static Vertx createVertx() {
        // The JDK prints a warning if Netty uses sun.misc.Unsafe.
        System.setProperty("io.netty.noUnsafe", "true");
        System.setProperty("vertx.disableDnsResolver", "true");
        return Vertx.vertx(new VertxOptions().setPreferNativeTransport(true).setUseDaemonThread(true)
                .setFileSystemOptions(
                        new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false)));
    }

    /** Returns why dead peers are not detected in this process, which then relies on its request and read timeouts. */
    public static Optional<String> limitation() {
        return VERTX.isNativeTransportEnabled()
                ? Optional.empty()
                : Optional.of(String.valueOf(Epoll.unavailabilityCause()));
    }

    @Override
    protected void additionalConfig(WebClientOptions options) {
        // With HTTP/2, all requests would wait for the same dead connection.
        options.setProtocolVersion(HttpVersion.HTTP_1_1).setIdleTimeoutUnit(TimeUnit.MILLISECONDS)
                .setReadIdleTimeout(Math.toIntExact(readTimeout.toMillis())).setTcpKeepAlive(true)
                .setTcpUserTimeout(Math.toIntExact(DEAD_PEER_TIMEOUT.toMillis())).setTcpKeepAliveIdleSeconds(1)
                .setTcpKeepAliveIntervalSeconds(1);
    }
}
