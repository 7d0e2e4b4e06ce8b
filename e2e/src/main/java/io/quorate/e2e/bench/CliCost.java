package io.quorate.e2e.bench;

import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.narrate.Check;
import io.quorate.e2e.narrate.Timeline;
import io.quorate.e2e.process.Command;
import io.quorate.e2e.process.Parallel;
import io.quorate.version.Version;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Times the packaged {@code kubectl quorate}: status beside kubectl with ten groups, and a simulation of the whole cluster. */
final class CliCost {

    private static final int FEW_GROUPS = 10;
    private static final int RUNS = 21;

    private final BenchCluster cluster;
    private final ControlPlane plane;
    private final Check check;
    private final Timeline timeline;
    private final Path plugin;

    CliCost(BenchCluster cluster, ControlPlane plane, Path checkout, Check check, Timeline timeline) {
        this.cluster = cluster;
        this.plane = plane;
        this.check = check;
        this.timeline = timeline;
        var unpacked = plane.dir().resolve("quorate-" + Version.NUMBER);
        Command.run(
                List.of("tar", "-xzf", checkout.resolve("dist/target/" + unpacked.getFileName() + ".tar.gz").toString(),
                        "-C", plane.dir().toString()),
                Map.of());
        plugin = unpacked.resolve("bin");
    }

    List<String> rows(int nodes, int groups) {
        grow(FEW_GROUPS, 0, FEW_GROUPS);
        cluster.awaitIdle();
        timeline.does("Run kubectl get rg -A and kubectl quorate status -A in turn, " + RUNS + " times");
        var plain = new long[RUNS];
        var status = new long[RUNS];
        for (var i = 0; i < RUNS; i++) {
            plain[i] = millis("get", "rg", "-A");
            status[i] = millis("quorate", "status", "-A");
        }
        grow(nodes, FEW_GROUPS, groups);
        timeline.does("Run kubectl quorate simulate --each-node");
        return List.of(
                "With %d groups, kubectl get rg -A took %d ms and status -A %d ms (medians of %d): %.1f times as long."
                        .formatted(FEW_GROUPS, median(plain), median(status), RUNS,
                                (double) median(status) / median(plain)),
                "With %d groups on %d nodes, simulate --each-node took %.1f s, status -A %.1f s, and kubectl get rg -A %.1f s."
                        .formatted(groups, nodes,
                                millis("quorate", "simulate", "--each-node") / 1e3,
                                millis("quorate", "status", "-A") / 1e3, millis("get", "rg", "-A") / 1e3));
    }

    private void grow(int nodes, int from, int groups) {
        timeline.does("Grow the cluster to " + nodes + " nodes and " + groups + " groups");
        cluster.grow(nodes);
        cluster.awaitRenewals(check);
        Parallel.each(from, groups, i -> cluster.createGroup("g%05d".formatted(i), cluster.node(i % nodes),
                cluster.node((i + 1) % nodes), cluster.node((i + 2) % nodes)));
        check.becomes("All groups are active",
                () -> cluster.metrics().readyGroups() >= groups ? "" : cluster.metrics().readyGroups() + " so far; ");
    }

    /** Starts kubectl directly, because the wrapper of {@link Command} would add its own time to both sides. */
    private long millis(String... arguments) {
        var kubectl = plane.binaries().kubectl();
        var log = plane.log("kubectl-quorate");
        var builder = new ProcessBuilder(Stream.concat(Stream.of(kubectl.toString()), Stream.of(arguments)).toList())
                .redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment()
                .putAll(Map.of("KUBECONFIG", plane.adminKubeconfig().toString(), "HOME", plane.dir().toString(),
                        "PATH", plugin + ":" + kubectl.getParent() + ":" + System.getenv("PATH")));
        try {
            var start = System.nanoTime();
            if (builder.start().onExit().join().exitValue() != 0) {
                throw new IllegalStateException(
                        "kubectl " + String.join(" ", arguments) + " failed; see " + log.getFileName());
            }
            return Duration.ofNanos(System.nanoTime() - start).toMillis();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long median(long[] values) {
        return Arrays.stream(values).sorted().skip(values.length / 2).findFirst().orElseThrow();
    }
}
