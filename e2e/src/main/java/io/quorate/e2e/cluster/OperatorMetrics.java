package io.quorate.e2e.cluster;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Scrapes an operator's Prometheus metrics endpoint. */
public final class OperatorMetrics {

    private static final Pattern SAMPLE = Pattern.compile("^(\\w+)(?:\\{(.*)})? (\\S+)$", Pattern.MULTILINE);

    private final HttpClient client = HttpClient.newHttpClient();
    private final URI address;

    /** @param port the operator's HTTP port on the loopback address */
    public OperatorMetrics(int port) {
        address = URI.create("http://127.0.0.1:" + port + "/metrics");
    }

    /**
     * Counts of API requests. Lease requests are excluded, because the operator probes the API server with one every
     * two seconds, whatever the number of nodes and groups.
     *
     * @param writes all writes except events
     */
    public record Requests(long reads, long writes, long events) {

        public Requests since(Requests before) {
            return new Requests(reads - before.reads, writes - before.writes, events - before.events);
        }

        public long all() { return reads + writes + events; }
    }

    public Requests requests() {
        var samples = samples().stream()
                .filter(s -> !Objects.requireNonNullElse(s.group(2), "").contains("resource=\"leases\"")).toList();
        var all = sum(samples, "quorate_api_requests_total");
        var reads = sum(samples, "quorate_api_requests_total", "method=\"GET\"");
        var events = sum(samples, "quorate_api_requests_total", "method=\"POST\"", "resource=\"events\"");
        return new Requests(reads, all - reads - events, events);
    }

    /** Returns the number of groups whose Ready condition is True. */
    public long readyGroups() {
        return sum(samples(), "quorate_groups", "ready=\"True\"");
    }

    /** Returns the number of group plans that the operator has computed since it started. */
    public long plans() {
        return sum(samples(), "quorate_plan_seconds_count");
    }

    private static long sum(List<MatchResult> samples, String metric, String... labels) {
        return (long) samples.stream().filter(s -> s.group(1).equals(metric))
                .filter(s -> Stream.of(labels).allMatch(l -> s.group(2).contains(l)))
                .mapToDouble(s -> Double.parseDouble(s.group(3))).sum();
    }

    private List<MatchResult> samples() {
        try {
            var response = client.send(HttpRequest.newBuilder(address).build(), BodyHandlers.ofString());
            return SAMPLE.matcher(response.body()).results().toList();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UncheckedIOException(new InterruptedIOException("interrupted while scraping " + address));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
