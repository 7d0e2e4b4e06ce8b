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
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An HTTPS server that issues and rotates its own certificate, and publishes the CA bundle to its clients. */
public final class TlsServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(TlsServer.class);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);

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
     */
    public record Endpoint(String setting, int port, String path, HttpHandler handler, Duration checkInterval) {}

    /** @throws IllegalArgumentException if the port cannot be bound */
    public TlsServer(Endpoint endpoint, CaBundleTarget target, SecretApi api, Clock clock) {
        this.endpoint = endpoint;
        rotator = new CertificateRotator(api, target, identity, clock);
        try {
            server = HttpsServer.create(new InetSocketAddress(endpoint.port()), 0);
        } catch (IOException e) {
            throw new IllegalArgumentException("Cannot listen on port " + endpoint.port() + " (" + e.getMessage()
                    + "). Set " + endpoint.setting() + " to a free port", e);
        }
        var limits = new RequestLimits(server);
        server.setHttpsConfigurator(new HttpsConfigurator(identity.context()) {
            @Override
            public void configure(HttpsParameters connection) {
                // The server reveals the client's address nowhere else before the handshake.
                limits.beginHandshake(connection.getClientAddress());
                super.configure(connection);
            }
        });
        limits.serve(endpoint.path(), endpoint.handler());
        server.start();
        scheduler.execute(this::reconcile);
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
