package io.quorate.agent.sync;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import jdk.net.ExtendedSocketOptions;

/**
 * One HTTPS connection to the operator at a time, with TCP keepalive: a long poll fails within three seconds when the operator's node
 * dies. It uses {@link HttpsURLConnection}, because the JDK's newer client cannot set socket options.
 */
final class OperatorConnection implements AutoCloseable {
    /** The operator completes a long poll after at most 20 s. */
    private static final int LONG_POLL_TIMEOUT_MILLIS = 25_000;

    record Response(URI url, int status, String body) {}

    /** These apply if the request needs a new connection. */
    record Timeouts(Duration connect, Duration handshake) {}

    private final SSLSocketFactory tls;
    /** The JDK reuses a connection only for requests that have the same factory. */
    private Sockets sockets = new Sockets();

    static {
        // The JDK would otherwise send a failed request to the same dead address again.
        System.setProperty("sun.net.http.retryPost", "false");
    }

    OperatorConnection(SSLSocketFactory tls) { this.tls = tls; }

    /** The previous request must have completed, or have been aborted. */
    Future<Response> post(URI url, String token, String body, Timeouts timeouts) {
        var current = sockets;
        var response = new FutureTask<>(() -> exchange(current, url, token, body, timeouts));
        Thread.ofPlatform().daemon().name("operator-poll").start(response);
        return response;
    }

    private Response exchange(Sockets current, URI url, String token, String body, Timeouts timeouts)
            throws IOException {
        var request = (HttpsURLConnection) url.toURL().openConnection(Proxy.NO_PROXY);
        request.setSSLSocketFactory(current);
        request.setConnectTimeout(Math.toIntExact(timeouts.connect().toMillis()));
        request.setReadTimeout(Math.toIntExact(timeouts.handshake().toMillis()));
        request.setInstanceFollowRedirects(false);
        request.setRequestProperty("Authorization", "Bearer " + token);
        request.setRequestProperty("Content-Type", "application/json");
        request.setDoOutput(true);
        try (var out = request.getOutputStream()) {
            out.write(body.getBytes(StandardCharsets.UTF_8));
        }
        current.beginLongPoll();
        var status = request.getResponseCode();
        try (var in = status < HttpURLConnection.HTTP_BAD_REQUEST
                ? request.getInputStream()
                : request.getErrorStream()) {
            return new Response(url, status, in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    /** Ends the pending request, if there is one. The next request opens a new connection. */
    void abort() throws IOException {
        sockets.close();
        sockets = new Sockets();
    }

    @Override
    public void close() throws IOException { sockets.close(); }

    /** Hands out plain sockets, over which {@link HttpsURLConnection} then layers TLS. Closing a plain socket never blocks. */
    private final class Sockets extends SSLSocketFactory {
        private Socket latest = new Socket();
        private boolean closed;

        @Override
        public synchronized Socket createSocket() throws IOException {
            if (closed) {
                throw new SocketException("The request was aborted");
            }
            latest.close();
            latest = new Socket(Proxy.NO_PROXY);
            latest.setTcpNoDelay(true);
            latest.setKeepAlive(true);
            return latest.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, 1)
                    .setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, 1)
                    .setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, 2);
        }

        @Override
        public Socket createSocket(Socket plain, String host, int port, boolean autoClose) throws IOException {
            return tls.createSocket(plain, host, port, autoClose);
        }

        @Override
        public Socket createSocket(String host, int port) throws IOException { throw withoutTimeout(); }

        @Override
        public Socket createSocket(InetAddress host, int port) throws IOException { throw withoutTimeout(); }

        @Override
        public Socket createSocket(String host, int port, InetAddress local, int localPort) throws IOException {
            throw withoutTimeout();
        }

        @Override
        public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) throws IOException {
            throw withoutTimeout();
        }

        private static IOException withoutTimeout() {
            return new SocketException("A connection to the operator needs a timeout");
        }

        @Override
        public String[] getDefaultCipherSuites() { return tls.getDefaultCipherSuites(); }

        @Override
        public String[] getSupportedCipherSuites() { return tls.getSupportedCipherSuites(); }

        synchronized void beginLongPoll() throws SocketException { latest.setSoTimeout(LONG_POLL_TIMEOUT_MILLIS); }

        synchronized void close() throws IOException {
            closed = true;
            latest.close();
        }
    }
}
