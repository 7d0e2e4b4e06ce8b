package io.quorate.e2e.bench;

import io.quorate.e2e.realnode.RealNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;

/** A client that commits twenty numbered rows a second, and reconnects after each error. */
final class PostgresClient implements AutoCloseable {

    /** The settings of docs/clients.md. */
    private static final String TIMEOUTS = "connect_timeout=2 tcp_user_timeout=3000 keepalives_idle=1 keepalives_interval=1 keepalives_count=3";
    /** The number and the time in milliseconds. A database that has lost a row may issue its number again, but not its time. */
    private static final Pattern ROW = Pattern.compile("\\d+\\|\\d{13}");

    private final RealNode client;
    private final Path programs = Postgres.programs();
    private final Path acknowledged;
    private final String connection;

    /** Starts on a node that has no other client, once the database accepts connections. */
    PostgresClient(RealNode client, PostgresData data, String host) {
        this.client = client;
        connection = "'host=%s user=postgres dbname=postgres %s'".formatted(host, TIMEOUTS);
        acknowledged = data.dir().resolve("acknowledged");
        var script = data.dir().resolve("client.sql");
        try {
            Files.createFile(acknowledged);
            Files.writeString(script, "insert into commits default values returning * \\watch 0.05\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Awaitility.await("PostgreSQL accepts connections").atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(1)).ignoreExceptions()
                .untilAsserted(() -> query("create table if not exists commits (id serial primary key,"
                        + " millis bigint default extract(epoch from clock_timestamp()) * 1000)"));
        client.startByHand("while :; do %s -f %s >>%s; sleep 0.1; done".formatted(psql(), script, acknowledged));
    }

    Optional<Instant> firstCommitAfter(Instant time) {
        return acknowledged().stream().map(PostgresClient::timeOf).filter(time::isBefore).findFirst();
    }

    /** Stops the loop. Its last connection ends with the database. */
    @Override
    public void close() { client.killByHand(); }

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
