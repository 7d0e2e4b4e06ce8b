package io.quorate.serving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RequestLimitsTest {

    private static final String UNFINISHED_HEADERS = "GET /open HTTP/1.1\r\nHost: x";

    private final List<Socket> clients = new ArrayList<>();
    private final CompletableFuture<Boolean> authenticated = new CompletableFuture<>();
    private HttpServer server;

    private void start(Duration timeout) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1024);
        var limits = new RequestLimits(server, timeout);
        limits.serve("/", exchange -> {
            try (exchange) {
                if (exchange.getRequestURI().getPath().equals("/authenticated")) {
                    RequestLimits.lift();
                    authenticated.complete(true);
                }
                exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
                exchange.sendResponseHeaders(204, -1);
            }
        });
        server.start();
    }

    @AfterEach
    void stop() throws IOException {
        for (var client : clients) {
            client.close();
        }
        server.stop(0);
    }

    private Socket send(String text) throws IOException {
        var client = new Socket(InetAddress.getLoopbackAddress(), server.getAddress().getPort());
        clients.add(client);
        client.setSoTimeout(30_000);
        client.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
        return client;
    }

    private static boolean isOpen(Socket client) {
        try {
            client.setSoTimeout(1);
            return client.getInputStream().read() >= 0;
        } catch (IOException e) {
            return e instanceof SocketTimeoutException;
        }
    }

    private static String status(Socket client) throws IOException {
        return new String(client.getInputStream().readNBytes(12), StandardCharsets.US_ASCII);
    }

    @Test
    void an_unfinished_request_times_out_unless_it_is_authenticated() throws IOException {
        start(Duration.ofSeconds(2));
        var agent = send("POST /authenticated HTTP/1.1\r\nContent-Length: 1\r\n\r\n");
        assertThat(authenticated).succeedsWithin(Duration.ofSeconds(30));

        assertThat(status(send(UNFINISHED_HEADERS))).as("the connection is closed").isEmpty();

        agent.getOutputStream().write('x');
        assertThat(status(agent)).isEqualTo("HTTP/1.1 204");
    }

    @Test
    void a_request_is_served_after_more_unfinished_ones_than_the_budget_admits() throws IOException {
        start(Duration.ofHours(1));
        for (var i = 0; i < 300; i++) {
            send(UNFINISHED_HEADERS);
        }
        await("all but 256 connections are closed").atMost(Duration.ofSeconds(30))
                .until(() -> clients.stream().filter(RequestLimitsTest::isOpen).count() == 256);

        assertThat(status(send("GET /open HTTP/1.1\r\n\r\n"))).isEqualTo("HTTP/1.1 204");
    }

    @Test
    void a_body_larger_than_the_budget_is_cut_off() throws IOException {
        start(Duration.ofHours(1));
        var body = send("POST /open HTTP/1.1\r\nContent-Length: 1000000000\r\n\r\n").getOutputStream();
        var mebibyte = new byte[1 << 20];

        assertThatThrownBy(() -> {
            for (var i = 0; i < 200; i++) {
                body.write(mebibyte);
            }
        }).isInstanceOf(IOException.class);
    }
}
