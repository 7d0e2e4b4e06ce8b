package io.quorate.e2e.bench;

import io.quorate.e2e.cluster.ClusterWait;
import io.quorate.e2e.realnode.RealNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.awaitility.Awaitility;

/** A client that commits twenty numbered rows a second, and reconnects after each error. */
final class PostgresClient implements AutoCloseable {

    /** The settings of docs/clients.md. */
    private static final String TIMEOUTS = "connect_timeout=2 tcp_user_timeout=3000 keepalives_idle=1 keepalives_interval=1 keepalives_count=3";
    /** The number and the time in milliseconds. A database that has lost a row may issue its number again, but not its time. */
    private static final Pattern ROW = Pattern.compile("\\d+\\|\\d{13}");

    private static final int TAIL_BYTES = 256;

    private final RealNode client;
    private final Path programs = Postgres.programs();
    private final Path acknowledged;
    private final String checkConnection;
    private final String name;

    /** Starts on a node once the database accepts connections. */
    PostgresClient(RealNode client, PostgresData data, String host) {
        this.client = client;
        name = "client-" + data.dir().getFileName();
        // A connection hangs if its source port still has a conntrack entry for an earlier pod. libpq tries each host from a new port.
        checkConnection = connection(String.join(",", host, host, host), "connect_timeout=10 tcp_user_timeout=30000");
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
        client.start(name, "/bin/sh", "-c",
                "while :; do %s -f %s >>%s; sleep 0.1; done".formatted(psql(connection(host, TIMEOUTS)), script,
                        acknowledged));
    }

    Optional<Instant> firstCommitAfter(Instant time) {
        return acknowledged().stream().map(PostgresClient::timeOf).filter(time::isBefore).findFirst();
    }

    /** Reads only the end of the log, because this is polled while a failover competes for the processor. */
    boolean hasCommitAfter(Instant time) throws IOException {
        try (var log = Files.newInputStream(acknowledged)) {
            log.skipNBytes(Math.max(0, Files.size(acknowledged) - TAIL_BYTES));
            return new String(log.readAllBytes(), StandardCharsets.UTF_8).lines().filter(ROW.asMatchPredicate())
                    .map(PostgresClient::timeOf).anyMatch(time::isBefore);
        }
    }

    void awaitCommitAfter(Instant time) {
        ClusterWait.until("the client commits after " + time, () -> hasCommitAfter(time));
    }

    /** Returns the longest gap that ends after a time. */
    CommitGap longestGapSince(Instant time) {
        return acknowledged().stream().map(PostgresClient::timeOf).gather(Gatherers.windowSliding(2))
                .map(pair -> new CommitGap(pair.getFirst(), pair.getLast())).filter(gap -> gap.to().isAfter(time))
                .max(Comparator.comparing(CommitGap::length)).orElseThrow();
    }

    /** Stops the loop. Its last connection ends with the database. */
    @Override
    public void close() { client.kill(name); }

    private static String connection(String host, String timeouts) {
        return "'host=%s user=postgres dbname=postgres %s'".formatted(host, timeouts);
    }

    private String psql(String connection) {
        return programs.resolve("psql") + " -qAtX -v ON_ERROR_STOP=1 " + connection;
    }

    private String query(String sql) { return client.shell(psql(checkConnection) + " -c '" + sql + "'"); }

    /** Returns the rows whose commit the database has acknowledged, oldest first. */
    List<String> acknowledged() {
        try {
            return Files.readAllLines(acknowledged).stream().filter(ROW.asMatchPredicate()).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** All nodes share this machine's clock. */
    private static Instant timeOf(String row) {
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
                + " --install-missing --heapallindexed " + checkConnection
                + " 2>&1 || echo failed").strip();
    }
}
