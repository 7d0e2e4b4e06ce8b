package io.quorate.e2e.cluster;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Scrapes an operator's Prometheus metrics endpoint. */
public final class OperatorMetrics {

    private static final Pattern SAMPLE = Pattern.compile("^(\\w+)(?:\\{(.*)})? (\\S+)$", Pattern.MULTILINE);

    private static final Pattern REQUEST_LABELS = Pattern.compile("method=\"(\\w+)\",resource=\"(\\w+)\"");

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
     * @param counts by method and resource, as in {@code GET pods}
     */
    public record Requests(SortedMap<String, Long> counts) {

        public Requests since(Requests before) {
            var difference = new TreeMap<>(counts);
            difference.replaceAll((kind, count) -> count - before.counts.getOrDefault(kind, 0L));
            return new Requests(difference);
        }

        public long all() { return startingWith(""); }

        public long reads() { return startingWith("GET "); }

        public long events() { return startingWith("POST events"); }

        /** Returns the number of all writes except events. */
        public long writes() {
            return all() - reads() - events();
        }

        private long startingWith(String prefix) {
            return counts.entrySet().stream().filter(e -> e.getKey().startsWith(prefix)).mapToLong(Map.Entry::getValue)
                    .sum();
        }
    }

    public Requests requests() {
        var counts = new TreeMap<String, Long>();
        for (var sample : samples()) {
            var labels = REQUEST_LABELS.matcher(Objects.requireNonNullElse(sample.group(2), ""));
            if (sample.group(1).equals("quorate_api_requests_total") && labels.find()
                    && !labels.group(2).equals("leases")) {
                counts.merge(labels.group(1) + " " + labels.group(2), (long) Double.parseDouble(sample.group(3)),
                        Long::sum);
            }
        }
        return new Requests(counts);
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
