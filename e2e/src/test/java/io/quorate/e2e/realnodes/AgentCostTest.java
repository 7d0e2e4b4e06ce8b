package io.quorate.e2e.realnodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.quorate.e2e.cluster.Groups;
import io.quorate.e2e.fixture.Cluster;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.fixture.realnode.NodesWithAgents;
import io.quorate.e2e.fixture.realnode.OnRealNodes;
import io.quorate.e2e.fixture.realnode.RealCluster;
import io.quorate.e2e.realnode.AgentProgram;
import io.quorate.e2e.realnode.RealNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Measures the memory, CPU time and API writes of idle agents while ten groups run on one node. */
@OnRealNodes
@Sharded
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
    void idle_agents_stay_within_their_memory_requests_and_cause_no_api_writes() throws IOException {
        try (var nodes = new NodesWithAgents(dir, "unused")) {
            var plane = nodes.cluster.plane();
            var manifest = IntStream.range(0, GROUPS).mapToObj(i -> GROUP.formatted(i, RealNode.IMAGE))
                    .collect(Collectors.joining("---\n"));
            plane.kubectl("create", "namespace", "cost");
            plane.kubectl("apply", "-n", "cost", "-f", Files.writeString(dir.resolve("groups.yaml"), manifest)
                    .toString());
            var groups = new Groups(plane.client(), "cost");
            Awaitility.await("all groups are protected by self-fencing").atMost(Duration.ofMinutes(2))
                    .ignoreExceptions()
                    .until(() -> IntStream.range(0, GROUPS).allMatch(
                            i -> groups.reason("g" + i, "Ready").equals("Active") && groups
                                    .message("g" + i, "ReadyToFailOver").contains("has lost its votes")));

            var daemonSet = plane.client().apps().daemonSets().inNamespace(Cluster.INSTALLED).withName("quorate-agent")
                    .get();
            var before = plane.audit().mark();
            // A round takes about 40 s. During the first rounds, the JIT compiler is still active.
            for (var round = 1; round <= Integer.getInteger("rounds", 2); round++) {
                var syncsBefore = nodes.cluster.questions();
                var agent = new ResourceUsage(nodes.cluster, AgentProgram.AGENT);
                var guard = new ResourceUsage(nodes.cluster, AgentProgram.GUARD);
                Awaitility.await("each agent has synced with the operator again").atMost(Duration.ofMinutes(2))
                        .until(() -> nodes.cluster.questions() >= syncsBefore + 6);
                System.out.printf("Round %d with %d groups. Agent: %s. Guard: %s.%n", round, GROUPS, agent, guard);
                assertThat(agent.maxResidentBytes()).as("resident bytes of the agent").isPositive()
                        .isLessThanOrEqualTo(memoryRequest(daemonSet, "agent"));
                assertThat(guard.maxResidentBytes()).as("resident bytes of the guard").isPositive()
                        .isLessThanOrEqualTo(memoryRequest(daemonSet, "guard"));
            }
            assertThat(plane.audit().since(before)).filteredOn(w -> w.user().contains(Cluster.INSTALLED))
                    .filteredOn(w -> !w.resource().equals("leases")).isEmpty();
        }
    }

    /** Returns the memory request of one of the DaemonSet's containers, in bytes. */
    private static long memoryRequest(DaemonSet daemonSet, String container) {
        return daemonSet.getSpec().getTemplate().getSpec().getContainers().stream()
                .filter(c -> c.getName().equals(container)).findFirst().orElseThrow().getResources().getRequests()
                .get("memory").getNumericalAmount().longValueExact();
    }

    /** The resource usage of one program since this object was created, as the maximum over the three nodes. */
    private static final class ResourceUsage {

        private final long startNanos = System.nanoTime();
        private final Map<ProcessHandle, Duration> before;

        private ResourceUsage(RealCluster cluster, AgentProgram program) {
            before = cluster.nodes().stream().flatMap(node -> program.on(node).stream())
                    .collect(Collectors.toMap(p -> p, ResourceUsage::cpuTime));
        }

        private static Duration cpuTime(ProcessHandle process) {
            return process.info().totalCpuDuration().orElseThrow();
        }

        long maxResidentBytes() {
            return before.keySet().stream().mapToLong(AgentProgram::residentBytes).max().orElseThrow();
        }

        @Override
        public String toString() {
            var all = before.keySet();
            var maxCpuNanos = all.stream().mapToLong(p -> cpuTime(p).minus(before.get(p)).toNanos()).max()
                    .orElseThrow();
            return "%d MiB resident, %.2f %% of a core".formatted(
                    maxResidentBytes() / (1024 * 1024),
                    100.0 * maxCpuNanos / (System.nanoTime() - startNanos));
        }
    }
}
