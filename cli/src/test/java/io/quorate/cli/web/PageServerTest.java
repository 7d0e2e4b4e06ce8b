package io.quorate.cli.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.model.ClusterView;
import io.quorate.cli.model.OperatorView;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PageServerTest {

    @ParameterizedTest
    @CsvSource({"GET, TOKEN, 127.0.0.1:8000, 200", "GET, TOKENstate, localhost:8000, 200", "GET, /, 127.0.0.1, 403",
            "GET, /state, 127.0.0.1, 403",
            "GET, /00000000000000000000000000000000/state, 127.0.0.1, 403",
            "GET, TOKENstate, 127.0.0.1.example.com, 403", "POST, TOKENstate, 127.0.0.1, 405",
            "GET, TOKEN../page.js, 127.0.0.1, 404"})
    void only_reads_with_the_token_and_a_loopback_host_are_served(String method, String path, String host, int code)
            throws IOException {
        try (var server = server();
                var socket = new Socket(InetAddress.ofLiteral(server.url().getHost()), server.url().getPort())) {
            socket.getOutputStream().write((method + " " + path.replace("TOKEN", server.url().getPath())
                    + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n").getBytes(StandardCharsets.UTF_8));

            assertThat(socket.getInputStream()).asString(StandardCharsets.UTF_8).startsWith("HTTP/1.1 " + code);
        }
    }

    @Test
    void each_server_has_its_own_token() throws IOException {
        try (var one = server(); var other = server()) {
            assertThat(one.url().getPath()).hasSize(34).isNotEqualTo(other.url().getPath());
        }
    }

    private static PageServer server() throws IOException {
        return new PageServer(0, () -> new ClusterView(OperatorView.UNKNOWN, List.of()),
                new PageContent("test", Optional.empty(), () -> {
                    throw new IllegalStateException("no cluster");
                }));
    }
}
