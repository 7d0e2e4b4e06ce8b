package io.quorate.agent;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.quorate.json.Json;
import io.quorate.wire.SyncResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** An HTTPS endpoint that completes each of the agent's long polls after one second, without assignments. */
final class RehearsalOperator implements AutoCloseable {

    private static final String PASSWORD = "rehearsal";

    private final HttpsServer server;

    /** @param identity the directory to which the agent's token and CA bundle are written */
    RehearsalOperator(Path identity) throws IOException, InterruptedException, GeneralSecurityException {
        var store = identity.resolve("operator.p12");
        keytool(store, "-genkeypair", "-keyalg", "EC", "-dname", "CN=operator");
        keytool(store, "-exportcert", "-rfc", "-file", identity.resolve("ca.crt").toString());
        Files.writeString(identity.resolve("token"), "token");
        var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray()), PASSWORD.toCharArray());
        var context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(context));
        server.createContext("/agents", RehearsalOperator::respond);
        server.start();
    }

    private static void keytool(Path store, String... command) throws IOException, InterruptedException {
        var keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        var process = new ProcessBuilder(Stream.of(List.of(keytool), List.of(command),
                List.of("-keystore", store.toString(), "-storepass", PASSWORD, "-alias", "operator"))
                .flatMap(List::stream).toList()).inheritIO().start();
        if (process.waitFor() != 0) {
            throw new IOException("Cannot create the certificate for the training run: keytool failed");
        }
    }

    private static void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            Thread.sleep(1000);
            var body = Json.write(new SyncResponse("1", null, List.of(), List.of(), List.of()))
                    .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    String url() { return "https://127.0.0.1:" + server.getAddress().getPort() + "/agents"; }

    @Override
    public void close() { server.stop(0); }
}
