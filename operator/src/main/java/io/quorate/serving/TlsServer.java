package io.quorate.serving;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.quorate.port.ApiException;
import io.quorate.port.SecretApi;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An HTTPS server that issues and rotates its own certificate, and publishes the CA bundle to its clients. */
public final class TlsServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(TlsServer.class);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);
    /** All agents connect at once after a change of leader. The kernel may allow fewer. */
    private static final int BACKLOG = 4096;

    private final ServingIdentity identity = new ServingIdentity();
    private final Endpoint endpoint;
    private final HttpsServer server;
    private final CertificateRotator rotator;
    private final ScheduledExecutorService scheduler = Executors
            .newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("certificate-rotator").factory());

    /**
     * The configuration of the server.
     *
     * @param setting the environment variable that sets the port, for error messages
     * @param port the TCP port, or 0 for any free port
     * @param checkInterval how often the certificates and the clients' CA bundle are checked and repaired
     * @param handshakes decides which new connections are closed at once
     */
    public record Endpoint(String setting, int port, String path, HttpHandler handler, Duration checkInterval,
            HandshakeFilter handshakes) {

        /** Describes an endpoint whose clients do not retry, and are therefore never turned away for load. */
        public Endpoint(String setting, int port, String path, HttpHandler handler, Duration checkInterval) {
            this(setting, port, path, handler, checkInterval, _ -> true);
        }
    }

    /** @throws IllegalArgumentException if the port cannot be bound */
    public TlsServer(Endpoint endpoint, CaBundleTarget target, SecretApi api, Clock clock) {
        this.endpoint = endpoint;
        rotator = new CertificateRotator(api, target, identity, clock);
        try {
            server = HttpsServer.create(new InetSocketAddress(endpoint.port()), BACKLOG);
        } catch (IOException e) {
            throw new IllegalArgumentException("Cannot listen on port " + endpoint.port() + " (" + e.getMessage()
                    + "). Set " + endpoint.setting() + " to a free port", e);
        }
        var limits = new RequestLimits(server);

        var context = identity.context();
        var parameters = parameters(context);
        server.setHttpsConfigurator(new HttpsConfigurator(context) {
            @Override
            public void configure(HttpsParameters connection) {
                if (!endpoint.handshakes().admits(RequestLimits.isOverloaded())) {
                    throw new IllegalStateException("Too many clients are connecting");
                }
                // The server reveals the client's address nowhere else before the handshake.
                limits.beginHandshake(connection.getClientAddress());
                connection.setSSLParameters(parameters);
            }
        });
        limits.serve(endpoint.path(), endpoint.handler());
        server.start();
        scheduler.execute(this::reconcile);
    }

    /** Prefers ChaCha20. The operator runs without the optimizing compiler, where AES-GCM takes four times as long. */
    private static SSLParameters parameters(SSLContext context) {
        var parameters = context.getDefaultSSLParameters();
        parameters.setCipherSuites(Stream.of(parameters.getCipherSuites())
                .sorted(Comparator.comparing(suite -> !suite.equals("TLS_CHACHA20_POLY1305_SHA256")))
                .toArray(String[]::new));
        parameters.setUseCipherSuitesOrder(true);
        return parameters;
    }

    private void reconcile() {
        var delay = endpoint.checkInterval();
        try {
            rotator.reconcile();
        } catch (RuntimeException e) {
            LOG.warn(
                    "Cannot update the TLS certificates of the endpoint {}; its clients may not trust this replica until a retry succeeds: {}",
                    endpoint.path(), e.getMessage());
            // Replicas that start together get conflicts, so API errors are retried soon.
            delay = e instanceof ApiException ? RETRY_DELAY : endpoint.checkInterval();
        }
        var _ = scheduler.schedule(this::reconcile, delay.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Returns whether the server has a certificate. It gets its first one after the CA bundle was published. */
    public boolean hasCertificate() {
        return identity.certificate().isPresent();
    }

    /** Returns the port that the server is bound to. */
    public int port() { return server.getAddress().getPort(); }

    @Override
    public void close() {
        scheduler.shutdownNow();
        server.stop(0);
    }
}
