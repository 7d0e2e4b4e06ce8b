package io.quorate.serving;

import com.sun.net.httpserver.Filter;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Limits the time and the memory that unauthenticated clients can take from one of the JDK's HTTP servers. The limits begin with a
 * request's first byte, and so cover the TLS handshake and the headers. A request past a limit is aborted by interrupting its thread,
 * which closes the connection.
 */
public final class RequestLimits {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final ScopedValue<RequestBudget.Request> CURRENT = ScopedValue.newInstance();

    /** Refunds the handshake with which the current request began, if it had one. */
    private static final ScopedValue<AtomicReference<Runnable>> REFUND = ScopedValue.newInstance();

    /** What the {@link RequestQueue} said of the current request. */
    private static final ScopedValue<Boolean> OVERLOADED = ScopedValue.newInstance();

    private final HttpServer server;
    private final Duration timeout;
    private final RequestBudget budget = new RequestBudget();
    private final HandshakeQuota handshakes = new HandshakeQuota(() -> Duration.ofNanos(System.nanoTime()));

    /** Makes the server, which must not have started, run each request on a virtual thread within the limits. */
    public RequestLimits(HttpServer server) {
        this(server, TIMEOUT);
    }

    RequestLimits(HttpServer server, Duration timeout) {
        this.server = server;
        this.timeout = timeout;
        var queue = new RequestQueue(() -> Duration.ofNanos(System.nanoTime()));
        server.setExecutor(exchange -> {
            var arrivedAt = queue.enter();
            Thread.startVirtualThread(
                    () -> ScopedValue.where(OVERLOADED, queue.leave(arrivedAt)).run(() -> run(exchange)));
        });
    }

    /** Sets the limits that the JDK reads once per process. Call this before the first server is created. */
    public static void configureProcess() {
        System.setProperty("sun.net.httpserver.maxReqHeaderSize", String.valueOf(16 << 10));
        // Four for each node of the largest supported cluster: a long poll that an agent cancels stays open until it would have ended.
        System.setProperty("jdk.httpserver.maxConnections", "20000");
        // In seconds. These also close connections that never send a byte, and those of authenticated clients that have stalled.
        System.setProperty("sun.net.httpserver.maxReqTime", "15");
        System.setProperty("sun.net.httpserver.maxRspTime", "60");
    }

    /** Adds a handler. The bytes that it reads from a request body count towards the limits. */
    public void serve(String path, HttpHandler handler) {
        server.createContext(path, handler).getFilters()
                .addAll(List.of(Filter.beforeHandler("request limits", RequestLimits::meter),
                        Filter.afterHandler("handshake quota", exchange -> {
                            if (exchange.getResponseCode() == HttpURLConnection.HTTP_OK) {
                                refundHandshake();
                            }
                        })));
    }

    /**
     * Lifts the limits from the current thread's request, because its sender is authenticated.
     *
     * @throws IOException if the request has already been aborted
     */
    public static void lift() throws IOException {
        if (CURRENT.isBound() && !CURRENT.get().release()) {
            throw new IOException("The request has exceeded the limits for unauthenticated clients");
        }
        refundHandshake();
    }

    /** Returns whether the current thread's request has waited long for a processor, behind many others. */
    static boolean isOverloaded() {
        return OVERLOADED.get();
    }

    private static void refundHandshake() {
        if (REFUND.isBound()) {
            REFUND.get().getAndSet(() -> {}).run();
        }
    }

    /**
     * Attributes the current thread's request to a client that begins a TLS handshake.
     *
     * @throws IllegalStateException if the client has used up its quota. The server then closes the connection
     */
    void beginHandshake(InetSocketAddress client) {

        var source = client.getAddress().getHostAddress();
        if (!handshakes.tryAcquire(source)) {
            throw new IllegalStateException("Too many connections from " + source + " have failed");
        }
        REFUND.get().set(() -> handshakes.refund(source));
        setSource(client);
    }

    /** Attributes the current thread's request to a client. */
    private static void setSource(InetSocketAddress client) {
        CURRENT.get().setSource(client.getAddress().getHostAddress());
    }

    private void run(Runnable exchange) {
        var request = budget.begin(Thread.currentThread()::interrupt);
        var ended = new CompletableFuture<Boolean>();
        var _ = ended.completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS).thenRun(request::abort);
        try {
            ScopedValue.where(CURRENT, request).where(REFUND, new AtomicReference<Runnable>(() -> {})).run(exchange);
        } finally {
            request.release();
            ended.complete(true);
        }
    }

    private static void meter(HttpExchange exchange) {
        setSource(exchange.getRemoteAddress());
        exchange.setStreams(new MeteredBody(exchange.getRequestBody(), CURRENT.get()), null);
    }

    private static final class MeteredBody extends FilterInputStream {

        private final RequestBudget.Request request;

        MeteredBody(InputStream body, RequestBudget.Request request) {
            super(body);
            this.request = request;
        }

        @Override
        public int read() throws IOException {
            request.charge(1);
            return in.read();
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            var count = in.read(buffer, offset, length);
            request.charge(Math.max(count, 0));
            return count;
        }
    }
}
