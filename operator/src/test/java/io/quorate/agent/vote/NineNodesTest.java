package io.quorate.agent.vote;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.agent.host.BootClock;
import io.quorate.agent.sync.AssignmentStore;
import io.quorate.agents.AgentRegistry;
import io.quorate.agents.AgentSyncHandler;
import io.quorate.core.Given;
import io.quorate.core.spec.Declaration;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.wire.SyncRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks what each agent stores on its disk in the patent's example of nine nodes and four groups. */
class NineNodesTest {

    private static final Map<String, List<Integer>> GROUPS = Map.of("g220", List.of(202, 208, 214), "g222",
            List.of(204, 210, 216), "g224", List.of(206, 212, 218), "g226", List.of(208, 210, 212));
    /** The groups whose data each node stores, according to the patent's figure. */
    private static final Map<Integer, Set<String>> EXPECTED_GROUPS = Map.of(202, Set.of("g220"), 204, Set.of("g222"),
            206,
            Set.of("g224"), 208, Set.of("g220", "g226"), 210, Set.of("g222", "g226"), 212, Set.of("g224", "g226"), 214,
            Set.of("g220"), 216, Set.of("g222"), 218, Set.of("g224"));
    private static final InetSocketAddress LOOPBACK = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    @TempDir
    Path dir;

    /** A leader for which no group is deleted. */
    private record FakeLeader(AgentRegistry registry) implements AgentSyncHandler.Leader {
        @Override
        public void onAgentAvailable(String node) {}
        @Override
        public void onFreeze(Declaration group, String node) {}

        @Override
        public boolean isDeleted(String name, String uid) { return false; }

        @Override
        public void onAgentSync(boolean first) {}

        @Override
        public void enqueue(Declaration group) {}
    }

    @Test
    void a_node_stores_data_about_its_own_groups_only() throws Exception {
        var leader = new FakeLeader(new AgentRegistry(_ -> "key", Optional.of(LeaseTiming.of(Duration.ofSeconds(8)))));
        for (var node : EXPECTED_GROUPS.keySet()) {
            AgentSyncHandler.accept(leader, "n" + node, syncRequest(node));
        }
        GROUPS.forEach((name, nodes) -> {
            var state = Given.of("group: {name: %1$s, uid: %1$s, nodes: [%2$s]}%nrecord: {epoch: 1, claim: held n%3$s}"
                    .formatted(name, nodes.stream().map(n -> "n" + n).collect(Collectors.joining(", ")),
                            nodes.getFirst()));
            leader.registry().recordPlan(state);
        });

        for (var node : EXPECTED_GROUPS.entrySet()) {
            var disk = dir.resolve("n" + node.getKey());
            syncAndPersist(disk, leader, node.getKey());

            var peers = new TreeSet<String>();
            node.getValue().forEach(g -> GROUPS.get(g).forEach(n -> peers.add("n" + n)));
            assertThat(findOnDisk("g\\d{3}", disk)).isEqualTo(node.getValue());
            assertThat(findOnDisk("n\\d{3}", disk)).isEqualTo(peers);
        }
    }

    private static SyncRequest syncRequest(int node) {
        return new SyncRequest(node, "10.0.0." + (node - 200), 7412, "", List.of(), null);
    }

    /** Writes the node's assignments and the resulting voter state. */
    private static void syncAndPersist(Path disk, FakeLeader leader, int node)
            throws IOException, InterruptedException {
        try (var voting = new VotingService(VoterStateStore.open(disk, "n" + node), BootClock::uptime, LOOPBACK)) {
            var assignments = new AssignmentStore(disk.resolve("duties"));
            for (var assignment : AgentSyncHandler
                    .awaitResponse(leader, "n" + node, syncRequest(node), LOOPBACK, Duration.ZERO).assignments()) {
                assignments.put(assignment);
                voting.assign(assignment);
            }
        }
    }

    /** Searches file names and file contents. */
    private static Set<String> findOnDisk(String regex, Path disk) throws IOException {
        var text = new StringBuilder();
        try (var files = Files.walk(disk)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                text.append(disk.relativize(file)).append('\n').append(Files.readString(file)).append('\n');
            }
        }
        return Pattern.compile("\\b" + regex + "\\b").matcher(text).results().map(r -> r.group())
                .collect(Collectors.toSet());
    }
}
