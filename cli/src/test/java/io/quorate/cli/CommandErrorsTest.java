package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Errors that need no working cluster. Each gives one line and an exit code. */
class CommandErrorsTest {

    @TempDir
    private Path dir;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            staus                          | Did you mean status?
            status --wach                  | Did you mean --watch?
            status -o xml                  | expected one of [wide, json, yaml]
            status -n ../secrets           | is not a name; use lowercase
            explain                        | Missing required parameter: 'GROUP'
            move db                        | (--to=NODE
            move db --to a --away          | mutually exclusive
            move db --away --for 2         | --for 2: use a duration from 1m
            move db --away --for 9000h     | --for 9000h: use a duration from 1m to 8760h
            simulate                       | Specify either --lose and --drain, or one of
            simulate --lose a --each-node  | Specify either --lose and --drain, or one of
            simulate --lose a -l pool=db   | --selector applies only to
            dashboard --port 70000         | --port 70000: use a port from 1 to 65535
            confirm-stopped --boot-id b    | also name the node
            completion fish                | expected one of [bash, zsh, kubectl]
            """)
    void wrong_arguments_are_refused_before_any_request(String arguments, String message) {
        assertThat(error(2, arguments + " --kubeconfig=" + dir.resolve("unused"))).contains(message, "--help");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            404 | 404 page not found                                         | Quorate is not installed in this cluster
            401 | {"kind": "Status", "code": 401, "message": "Unauthorized"} | does not accept your credentials
            200 | <html>Sign in</html>                                       | kubectl cluster-info
            """)
    void an_api_server_that_cannot_serve_the_groups_is_explained(int code, String body, String message)
            throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(code, 0);
                exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
        try {
            var kubeconfig = Files.writeString(dir.resolve("config"), """
                    {"current-context": "c", "contexts": [{"name": "c", "context": {"cluster": "c", "user": "u"}}],
                     "clusters": [{"name": "c", "cluster": {"server": "http://127.0.0.1:%d"}}], "users": []}
                    """.formatted(server.getAddress().getPort()));

            assertThat(List.of("status -A", "history db", "dashboard")).allSatisfy(
                    command -> assertThat(error(1, command + " --kubeconfig=" + kubeconfig)).contains(message));
        } finally {
            server.stop(0);
        }
    }

    @Test
    void a_broken_kubeconfig_is_named() throws IOException {
        var kubeconfig = Files.writeString(dir.resolve("config"), "clusters: [\n\tbroken");

        assertThat(error(1, "explain db --kubeconfig=" + kubeconfig)).contains(kubeconfig + " is not valid");
    }

    private static String error(int exitCode, String arguments) {
        var err = new StringWriter();
        assertThat(CommandLine.run(new PrintWriter(Writer.nullWriter()), new PrintWriter(err, true),
                arguments.split(" ", -1))).as(err::toString).isEqualTo(exitCode);
        assertThat(err.toString()).hasLineCount(1);
        return err.toString();
    }
}
