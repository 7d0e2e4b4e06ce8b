package io.quorate.serving;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpsConfigurator;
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

/** Answers over TLS, and sees to it that those who call trust it. */
public final class TlsServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(TlsServer.class);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);

    private final ServingIdentity identity = new ServingIdentity();
    private final Endpoint endpoint;
    private final HttpsServer server;
    private final CertificateRotator rotator;
    private final ScheduledExecutorService scheduler = Executors
            .newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("trust").factory());

    /**
     * Where it answers.
     *
     * @param setting that names the port, for people
     * @param port 0: any free one
     * @param checkInterval as long nobody notices that somebody took away whom the callers trust
     */
    public record Endpoint(String setting, int port, String path, HttpHandler handler, Duration checkInterval) {}

    /** @throws IllegalArgumentException if the port is taken */
    public TlsServer(Endpoint door, CaBundleTarget callers, SecretApi api, Clock clock) {
        this.endpoint = door;
        rotator = new CertificateRotator(api, callers, identity, clock);
        try {
            server = HttpsServer.create(new InetSocketAddress(door.port()), 0);
        } catch (IOException e) {
            throw new IllegalArgumentException(door.setting() + "=" + door.port() + " cannot be used (" + e.getMessage()
                    + "); choose another", e);
        }
        server.setHttpsConfigurator(new HttpsConfigurator(identity.context()));
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext(door.path(), door.handler());
        server.start();
        scheduler.execute(this::reconcile);
    }

    private void reconcile() {
        var pause = endpoint.checkInterval();
        try {
            rotator.reconcile();
        } catch (RuntimeException e) {
            LOG.warn("who calls {} may not trust this replica, tries again: {}", endpoint.path(), e.getMessage());
            // Of replicas that begin together, one has to read what another has just made.
            pause = e instanceof ApiException ? RETRY_DELAY : endpoint.checkInterval();
        }
        var _ = scheduler.schedule(this::reconcile, pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Whether it has something to show that its callers trust. */
    public boolean hasCertificate() {
        return identity.certificate().isPresent();
    }

    /** Where it listens. */
    public int port() { return server.getAddress().getPort(); }

    @Override
    public void close() {
        scheduler.shutdownNow();
        server.stop(0);
    }
}
