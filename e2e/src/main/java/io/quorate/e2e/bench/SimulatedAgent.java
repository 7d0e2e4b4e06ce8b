package io.quorate.e2e.bench;

import io.quorate.json.Json;
import io.quorate.wire.Assignment;
import io.quorate.wire.SyncRequest;
import io.quorate.wire.SyncResponse;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * The long poll of an agent, with the real agent's timeouts. It has its own token and its own loopback address, because
 * the operator limits each source. The JDK's HTTP client would need several threads for each.
 */
final class SimulatedAgent implements AutoCloseable {

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);
    private static final Duration LONG_POLL_TIMEOUT = Duration.ofSeconds(25);
    private static final int POLLS_THROUGH_SERVICE = 2;
    private static final Pattern CONTENT_LENGTH = Pattern.compile("(?i)content-length: (\\d+)");

    /** The replica that answered last, and when it first did. */
    record Served(int port, Instant since) {}

    private final int number;
    private final String token;
    private final SSLContext tls;
    private final IntSupplier service;
    private final Function<Assignment, SyncRequest.GroupState> state;

    private final AtomicLong polls = new AtomicLong();
    private final Thread thread;
    private volatile Optional<Served> served = Optional.empty();
    private volatile Socket connection = new Socket();
    private List<Assignment> assignments = List.of();
    private String knownVersion = "";
    private int timeouts;

    /**
     * @param service chooses the port of a replica for each connection, as a Service does
     * @param state returns what the agent reports for an assignment
     */
    SimulatedAgent(int number, String token, SSLContext tls, IntSupplier service,
            Function<Assignment, SyncRequest.GroupState> state) {
        this.state = state;
        this.number = number;
        this.token = token;
        this.tls = tls;
        this.service = service;
        thread = Thread.startVirtualThread(this::syncUntilInterrupted);
    }

    Optional<Served> served() { return served; }

    long polls() { return polls.get(); }

    /** Closes the connection, as a real agent does when its state has changed during a poll. */
    void restartPoll() {
        try {
            connection.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void syncUntilInterrupted() {
        try {
            while (!Thread.interrupted()) {
                var startedAt = Instant.now();
                var interval = RETRY_INTERVAL;
                try {
                    var port = service.getAsInt();
                    sync(port, POLLS_THROUGH_SERVICE);
                    // A real agent then connects to the leader's own address.
                    sync(port, Long.MAX_VALUE);
                } catch (IOException e) {
                    timeouts = e instanceof SocketTimeoutException
                            ? timeouts + 1
                            : e instanceof ConnectException ? timeouts : 0;
                    interval = e instanceof ConnectException ? RETRY_INTERVAL.dividedBy(4) : RETRY_INTERVAL;
                }
                // The real agent has the same retry intervals.
                Thread.sleep(Duration.between(Instant.now(), startedAt.plus(interval)));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void sync(int port, long maxPolls) throws IOException {
        var address = InetAddress.getByAddress(new byte[]{127, 1, (byte) (number / 250), (byte) (1 + number % 250)});
        try (var plain = new Socket()) {
            connection = plain;
            var connectTimeout = 1000 * (1 + Math.min(timeouts / 4, 7));
            plain.bind(new InetSocketAddress(address, 0));
            plain.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), connectTimeout);
            plain.setTcpNoDelay(true);
            plain.setSoTimeout(connectTimeout);
            var socket = handshake(plain, port);
            socket.setSoTimeout((int) LONG_POLL_TIMEOUT.toMillis());
            var in = new BufferedInputStream(socket.getInputStream());
            for (var i = 0L; i < maxPolls && !Thread.currentThread().isInterrupted(); i++) {
                var body = Json.write(new SyncRequest(number + 1L, address.getHostAddress(), 7412, knownVersion,
                        assignments.stream().map(state).toList(), null, Set.of()));
                socket.getOutputStream()
                        .write(("POST /agents HTTP/1.1\r\nHost: operator\r\nAuthorization: Bearer " + token
                                + "\r\nContent-Length: " + body.length() + "\r\n\r\n" + body)
                                .getBytes(StandardCharsets.UTF_8));
                var response = readResponse(in);
                knownVersion = response.version();
                assignments = response.assignments();
                polls.incrementAndGet();
                served = served.filter(before -> before.port() == port)
                        .or(() -> Optional.of(new Served(port, Instant.now())));
            }
        }
    }

    /**
     * The operator does the same work as for a real agent: a full handshake with X25519. The client's share is kept small, because real
     * agents do not run on the operator's cores.
     */
    private SSLSocket handshake(Socket plain, int port) throws IOException {
        // Sessions are resumed by host name, so a new name prevents that.
        var socket = (SSLSocket) tls.getSocketFactory().createSocket(plain, "h" + UUID.randomUUID(), port, true);
        var parameters = socket.getSSLParameters();
        parameters.setNamedGroups(new String[]{"x25519"});
        parameters.setProtocols(new String[]{"TLSv1.3"});
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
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
        timeouts = 0;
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
