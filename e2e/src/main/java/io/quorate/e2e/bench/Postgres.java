package io.quorate.e2e.bench;

import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.cluster.NodeNetwork;
import io.quorate.e2e.cluster.NodePrograms;
import io.quorate.e2e.process.Unmet;
import io.quorate.e2e.realnode.RealNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;

/** Debian's PostgreSQL as a group, and a client that commits twenty numbered rows a second through its Service. */
final class Postgres {

    static final String NAMESPACE = "shop";
    static final String GROUP = "db";
    private static final String IMAGE = "quorate.test/postgres:1";
    private static final Path VERSIONS = Path.of("/usr/lib/postgresql");
    /** The settings of docs/clients.md. */
    private static final String TIMEOUTS = "connect_timeout=2 tcp_user_timeout=3000 keepalives_idle=1 keepalives_interval=1 keepalives_count=3";
    /** The number and the time in milliseconds. A database that has lost a row may issue its number again, but not its time. */
    private static final Pattern ROW = Pattern.compile("\\d+\\|\\d{13}");

    private final RealNode client;
    private final Path programs = programs();
    private final Path acknowledged;
    private final String connection;

    /** Creates the group, and starts the client once the database accepts connections. */
    Postgres(ControlPlane plane, NodePrograms nodePrograms, List<RealNode> owners, RealNode client) {
        this.client = client;
        acknowledged = plane.dir().resolve("acknowledged");
        try (var template = Postgres.class.getResourceAsStream("postgresql.yaml")) {
            var image = plane.dir().resolve("postgres.tar");
            var root = Files.createDirectories(plane.dir().resolve("postgres/tmp")).getParent();
            // Like the official image, it asks for a fast shutdown, which does not wait for clients.
            NodeNetwork.node(nodePrograms, "image-of", IMAGE, image.toString(), root.toString(),
                    "{\"StopSignal\": \"SIGINT\"}");
            owners.forEach(node -> node.load(image));
            var data = Files.setPosixFilePermissions(Files.createDirectories(plane.dir().resolve("data")),
                    PosixFilePermissions.fromString("rwxrwxrwx"));
            var manifest = Files.writeString(plane.dir().resolve("postgresql.yaml"),
                    new String(template.readAllBytes(), StandardCharsets.UTF_8)
                            .replace("$IMAGE", IMAGE).replace("$BIN", programs.toString())
                            .replace("$DATA", data.toString()));
            plane.kubectl("create", "namespace", NAMESPACE);
            plane.kubectl("-n", NAMESPACE, "apply", "-f", manifest.toString());
            Files.createFile(acknowledged);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        connection = "'host=%s user=postgres dbname=postgres %s'".formatted(
                plane.client().services().inNamespace(NAMESPACE).withName(GROUP).get().getSpec().getClusterIP(),
                TIMEOUTS);
        Awaitility.await("PostgreSQL accepts connections").atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(1)).ignoreExceptions()
                .untilAsserted(() -> query("create table if not exists commits (id serial primary key,"
                        + " millis bigint default extract(epoch from clock_timestamp()) * 1000)"));
        client.startByHand("while :; do %s -f %s >>%s; sleep 0.1; done"
                .formatted(psql(), script(plane.dir()), acknowledged));
    }

    private static Path script(Path dir) {
        try {
            return Files.writeString(dir.resolve("client.sql"),
                    "insert into commits default values returning * \\watch 0.05\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the directory of the newest installed PostgreSQL server, or throws {@link Unmet}. */
    static Path programs() {
        var missing = "PostgreSQL 14 or newer is not installed in " + VERSIONS
                + ": install Debian's package postgresql";
        try (var versions = Files.list(VERSIONS)) {
            return versions.map(version -> version.resolve("bin"))
                    .filter(bin -> Files.exists(bin.resolve("postgres")) && Files.exists(bin.resolve("pg_amcheck")))
                    .max(Comparator.naturalOrder()).orElseThrow(() -> new Unmet(missing));
        } catch (IOException _) {
            throw new Unmet(missing);
        }
    }

    private String psql() { return programs.resolve("psql") + " -qAtX -v ON_ERROR_STOP=1 " + connection; }

    private String query(String sql) { return client.shell(psql() + " -c '" + sql + "'"); }

    /** Returns the rows whose commit the database has acknowledged, oldest first. */
    List<String> acknowledged() {
        try {
            return Files.readAllLines(acknowledged).stream().filter(ROW.asMatchPredicate()).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** All nodes share this machine's clock. */
    static Instant timeOf(String row) {
        return Instant.ofEpochMilli(Long.parseLong(row.substring(row.indexOf('|') + 1)));
    }

    List<String> lostRows() {
        var expected = acknowledged();
        Set<String> stored = query("select * from commits").lines().collect(Collectors.toSet());
        return expected.stream().filter(row -> !stored.contains(row)).toList();
    }

    /** Returns the corruption that {@code pg_amcheck} reports, or an empty text. */
    String corruption() {
        return client.shell("PGOPTIONS=--client-min-messages=warning " + programs.resolve("pg_amcheck")
                + " --install-missing --heapallindexed " + connection
                + " 2>&1 || echo failed").strip();
    }
}
