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
    private static final Duration SOON = Duration.ofSeconds(2);

    private final ServingIdentity identity = new ServingIdentity();
    private final Door door;
    private final HttpsServer server;
    private final CertificateRotator trust;
    private final ScheduledExecutorService looks = Executors
            .newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("trust").factory());

    /**
     * Where it answers.
     *
     * @param setting that names the port, for people
     * @param port 0: any free one
     * @param pause as long nobody notices that somebody took away whom the callers trust
     */
    public record Door(String setting, int port, String path, HttpHandler handler, Duration pause) {}

    /** @throws IllegalArgumentException if the port is taken */
    public TlsServer(Door door, CaBundleTarget callers, SecretApi api, Clock clock) {
        this.door = door;
        trust = new CertificateRotator(api, callers, identity, clock);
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
        looks.execute(this::look);
    }

    private void look() {
        var pause = door.pause();
        try {
            trust.look();
        } catch (RuntimeException e) {
            LOG.warn("who calls {} may not trust this replica, tries again: {}", door.path(), e.getMessage());
            // Of replicas that begin together, one has to read what another has just made.
            pause = e instanceof ApiException ? SOON : door.pause();
        }
        var _ = looks.schedule(this::look, pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Whether it has something to show that its callers trust. */
    public boolean trusted() {
        return identity.shown().isPresent();
    }

    /** Where it listens. */
    public int port() { return server.getAddress().getPort(); }

    @Override
    public void close() {
        looks.shutdownNow();
        server.stop(0);
    }
}
