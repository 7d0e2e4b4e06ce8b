package io.quorate.e2e.bench;

import io.quorate.json.Json;
import io.quorate.wire.SyncRequest;
import io.quorate.wire.SyncResponse;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * The long poll of an agent without groups, with the real agent's timeouts. It has its own token and its own loopback address, because
 * the operator limits each source. The JDK's HTTP client would need several threads for each.
 */
final class SimulatedAgent implements AutoCloseable {

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);
    private static final Duration LONG_POLL_TIMEOUT = Duration.ofSeconds(25);
    private static final Pattern CONTENT_LENGTH = Pattern.compile("(?i)content-length: (\\d+)");

    /** The replica that answered, and when it first did. */
    record Served(int port, Instant since) {}

    private final int number;
    private final String token;
    private final Supplier<SSLContext> tls;
    private final IntSupplier service;
    private final AtomicLong polls = new AtomicLong();
    private final Thread thread;
    private volatile Optional<Served> served = Optional.empty();
    private String knownVersion = "";
    private int failures;

    /** @param service chooses the port of a replica for each connection, as a Service does */
    SimulatedAgent(int number, String token, Supplier<SSLContext> tls, IntSupplier service) {
        this.number = number;
        this.token = token;
        this.tls = tls;
        this.service = service;
        thread = Thread.startVirtualThread(this::syncUntilInterrupted);
    }

    Optional<Served> served() { return served; }

    long polls() { return polls.get(); }

    private void syncUntilInterrupted() {
        try {
            while (!Thread.interrupted()) {
                var retryAt = Instant.now().plus(RETRY_INTERVAL);
                try {
                    sync(service.getAsInt());
                } catch (IOException _) {
                    failures++;
                    served = Optional.empty();
                }
                Thread.sleep(Duration.between(Instant.now(), retryAt));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void sync(int port) throws IOException {
        var address = InetAddress.getByAddress(new byte[]{127, 1, (byte) (number / 250), (byte) (1 + number % 250)});
        try (var plain = new Socket()) {
            var connectTimeout = 1000 * (1 + Math.min(failures / 4, 7));
            plain.bind(new InetSocketAddress(address, 0));
            plain.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), connectTimeout);
            plain.setTcpNoDelay(true);
            plain.setSoTimeout(connectTimeout);
            var socket = (SSLSocket) tls.get().getSocketFactory().createSocket(plain, "127.0.0.1", port, true);
            socket.startHandshake();
            socket.setSoTimeout((int) LONG_POLL_TIMEOUT.toMillis());
            var in = new BufferedInputStream(socket.getInputStream());
            while (!Thread.currentThread().isInterrupted()) {
                var body = Json.write(new SyncRequest(number + 1L, address.getHostAddress(), 7412, knownVersion,
                        List.of(), null, Set.of()));
                socket.getOutputStream()
                        .write(("POST /agents HTTP/1.1\r\nHost: operator\r\nAuthorization: Bearer " + token
                                + "\r\nContent-Length: " + body.length() + "\r\n\r\n" + body)
                                .getBytes(StandardCharsets.UTF_8));
                knownVersion = readResponse(in).version();
                polls.incrementAndGet();
                served = served.or(() -> Optional.of(new Served(port, Instant.now())));
            }
        }
    }

    private SyncResponse readResponse(InputStream in) throws IOException {
        var head = new StringBuilder();
        while (head.indexOf("\r\n\r\n", Math.max(0, head.length() - 4)) < 0) {
            var next = in.read();
            if (next < 0) {
                throw new EOFException();
            }
            head.append((char) next);
        }
        failures = 0;
        var length = CONTENT_LENGTH.matcher(head);
        if (!head.toString().startsWith("HTTP/1.1 200") || !length.find()) {
            throw new IOException(head.toString());
        }
        var size = Integer.parseInt(length.group(1));
        var body = in.readNBytes(size);
        if (body.length < size) {
            throw new EOFException();
        }
        return SyncResponse.read(new String(body, StandardCharsets.UTF_8));
    }

    @Override
    public void close() { thread.interrupt(); }
}
