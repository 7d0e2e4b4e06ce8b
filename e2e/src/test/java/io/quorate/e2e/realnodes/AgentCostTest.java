package io.quorate.e2e.realnodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.e2e.cluster.Groups;
import io.quorate.e2e.fixture.Cluster;
import io.quorate.e2e.fixture.Sampled;
import io.quorate.e2e.fixture.realnode.NodesWithAgents;
import io.quorate.e2e.fixture.realnode.OnRealNodes;
import io.quorate.e2e.realnode.RealNode;
import io.quorate.sampling.Area;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** What agents cost while ten groups run on a node, and nothing happens. */
@OnRealNodes
@Sampled(affectedBy = Area.AGENT, limit = 1)
class AgentCostTest {

    private static final int GROUPS = 10;
    private static final String GROUP = """
            apiVersion: quorate.io/v1alpha1
            kind: ResourceGroup
            metadata: {name: g%1$d}
            spec: {nodes: [n1, n2, n3]}
            ---
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: g%1$d}
            spec:
              serviceName: g%1$d
              selector: {matchLabels: {app: g%1$d}}
              template:
                metadata: {labels: {app: g%1$d, quorate.io/group: g%1$d}}
                spec:
                  automountServiceAccountToken: false
                  terminationGracePeriodSeconds: 1
                  containers: [{name: app, image: %2$s, imagePullPolicy: Never, args: [pause]}]
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path dir;

    @Test
    void agents_at_rest_cause_no_write_to_the_api_server() throws IOException {
        try (var nodes = new NodesWithAgents(dir, "unused")) {
            var plane = nodes.cluster.plane();
            var manifest = IntStream.range(0, GROUPS).mapToObj(i -> GROUP.formatted(i, RealNode.IMAGE))
                    .collect(Collectors.joining("---\n"));
            plane.kubectl("create", "namespace", "cost");
            plane.kubectl("apply", "-n", "cost", "-f", Files.writeString(dir.resolve("groups.yaml"), manifest)
                    .toString());
            var groups = new Groups(plane.client(), "cost");
            Awaitility.await("all groups have votes to lose").atMost(Duration.ofMinutes(2)).ignoreExceptions()
                    .until(() -> IntStream.range(0, GROUPS).allMatch(
                            i -> groups.reason("g" + i, "Ready").equals("Active") && groups
                                    .message("g" + i, "ReadyToFailOver").contains("has lost its votes")));

            var before = plane.audit().mark();
            // A round takes some 40 s. In the first ones Java still compiles what runs often.
            for (var round = 1; round <= Integer.getInteger("rounds", 2); round++) {
                var asked = nodes.cluster.questions();
                var agent = new Spent("io.quorate.agent.Main");
                var guard = new Spent("io.quorate.agent.Guard");
                Awaitility.await("each agent has asked the operator again").atMost(Duration.ofMinutes(2))
                        .until(() -> nodes.cluster.questions() >= asked + 6);
                System.out.printf("with %d groups an agent has %s; its guard has %s: round %d%n", GROUPS, agent, guard,
                        round);
            }
            assertThat(plane.audit().since(before)).filteredOn(w -> w.user().contains(Cluster.INSTALLED))
                    .filteredOn(w -> !w.resource().equals("leases")).isEmpty();
        }
    }

    /** Of a program on the three nodes, the one that needs most. */
    private static final class Spent {

        private final String program;
        private final long began = System.nanoTime();
        private final Map<ProcessHandle, Duration> before;

        private Spent(String program) {
            this.program = program;
            before = processes().collect(Collectors.toMap(p -> p, Spent::processor));
        }

        private static Duration processor(ProcessHandle process) {
            return process.info().totalCpuDuration().orElseThrow();
        }

        private Stream<ProcessHandle> processes() {
            return ProcessHandle.allProcesses().filter(p -> p.info().commandLine().filter(c -> c.contains(program))
                    .filter(c -> c.contains("/quorate/runtime")).isPresent());
        }

        private static long resident(ProcessHandle process) {
            try (var lines = Files.lines(Path.of("/proc", String.valueOf(process.pid()), "smaps_rollup"))) {
                return lines.filter(l -> l.startsWith("Rss:")).map(l -> l.replaceAll("\\D", ""))
                        .mapToLong(Long::parseLong)
                        .sum() / 1024;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public String toString() {
            var all = before.keySet();
            var most = all.stream().mapToLong(p -> processor(p).minus(before.get(p)).toNanos()).max().orElseThrow();
            return "%d MiB resident and takes %.2f %% of a core".formatted(
                    all.stream().mapToLong(Spent::resident).max().orElseThrow(),
                    100.0 * most / (System.nanoTime() - began));
        }
    }
}
