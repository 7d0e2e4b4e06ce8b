package io.quorate.agent;

import static io.quorate.agent.ReleasedAgentSamples.BOOT_ID;
import static io.quorate.agent.ReleasedAgentSamples.CONFIG;
import static io.quorate.agent.ReleasedAgentSamples.WORKER_1;
import static io.quorate.agent.ReleasedAgentSamples.WORKER_2;
import static io.quorate.agent.ReleasedAgentSamples.WORKER_3;
import static io.quorate.agent.ReleasedAgentSamples.assertSameFiles;
import static io.quorate.agent.ReleasedAgentSamples.copy;
import static io.quorate.agent.ReleasedAgentSamples.groupUid;
import static io.quorate.agent.ReleasedAgentSamples.podUid;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.quorate.agent.freeze.PermitStore;
import io.quorate.agent.sync.AssignmentStore;
import io.quorate.core.voting.Member;
import io.quorate.wire.Assignment;
import io.quorate.wire.PairKey;
import io.quorate.wire.Permit;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that released assignment and permit files are read completely (upgrade) and written identically (rollback). */
class ReleasedFilesTest {

    @TempDir
    Path directory;

    static List<Arguments> assignmentSamples() {
        return List.of(arguments("disk/duties", Map.of()),
                arguments(ReleasedAgentSamples.WITH_PAIR_KEYS.resolve("disk/duties").toString(),
                        Map.of(WORKER_2, new PairKey("pair-key-2", true), WORKER_3, new PairKey("pair-key-3", false))));
    }

    @ParameterizedTest
    @MethodSource("assignmentSamples")
    void assignments_are_read_completely_and_written_identically(String sample, Map<Member, PairKey> pairKeys)
            throws IOException {
        var peers = Map.of(WORKER_1, address("192.0.2.1", 7412), WORKER_2, address("192.0.2.2", 7412),
                WORKER_3, address("2001:db8::3", 7500));
        var assignments = List.of(
                new Assignment(groupUid(1), "shop/db", "test-key", peers, 7, Optional.of(CONFIG), false, 0,
                        Map.of(5L, "worker-2", 6L, "worker-3"), Set.of(podUid(1), podUid(2)), pairKeys),
                new Assignment(groupUid(2), "shop/queue", "test-key", peers, 9, Optional.empty(), true, 8, Map.of(),
                        Set.of(), pairKeys));

        var read = new AssignmentStore(copy(sample, directory.resolve("read"))).pollChanges();
        var written = new AssignmentStore(directory.resolve("written"));
        for (var assignment : assignments) {
            written.put(assignment);
        }

        assertThat(read.updated()).containsExactlyInAnyOrderElementsOf(assignments);
        assertSameFiles(sample, directory.resolve("written"));
    }

    @Test
    void permits_are_read_completely_and_written_identically() throws IOException {
        var valid = new Permit(groupUid(1), 7, BOOT_ID, Duration.ofMillis(123_456), false);
        var permits = Map.of(podUid(1), valid, podUid(2), valid.asExpired(), podUid(3), valid.asRevoked(),
                podUid(4), new Permit(groupUid(3), 3, BOOT_ID, Permit.PERMANENT, false),
                podUid(5), new Permit(groupUid(4), 4, BOOT_ID, Duration.ZERO, false).asReleased());

        var read = new PermitStore(copy("permits", directory.resolve("read")), Assertions::fail).readAll();
        var written = new PermitStore(directory.resolve("written"), Assertions::fail);
        for (var permit : permits.entrySet()) {
            written.put(permit.getKey(), permit.getValue());
        }

        assertThat(read).containsOnlyKeys(permits.keySet())
                .allSatisfy((pod, permit) -> assertThat(permit).contains(permits.get(pod)));
        assertSameFiles("permits", directory.resolve("written"));
    }

    private static InetSocketAddress address(String ip, int port) {
        return new InetSocketAddress(InetAddress.ofLiteral(ip), port);
    }
}
