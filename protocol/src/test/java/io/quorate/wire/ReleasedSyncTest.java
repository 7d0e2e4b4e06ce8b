package io.quorate.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the sync messages against those of the releases, so that an operator and agents of different versions can be mixed. */
class ReleasedSyncTest {

    private static final Path SAMPLES = Path.of("../operator/src/test/resources/released");
    private static final String GROUP = "3f0c9a52-6a1e-4c57-9a3e-0f4d2a6b8c1";
    private static final String POD = "7ba78402-565f-489e-a639-d070a79ccfc";

    @ParameterizedTest
    @ValueSource(strings = {"e0b20ab2", "e5cc15e2"})
    void a_request_is_read_completely_and_written_identically(String release) throws IOException {
        var sample = Files.readString(SAMPLES.resolve(release + "/agent/sync-request.json"));

        var request = SyncRequest.read(sample);

        assertThat(request).returns("v-7", SyncRequest::knownVersion)
                .returns("/var/lib/quorate is full", SyncRequest::error);
        assertThat(request.groups().getFirst()).returns(true, SyncRequest.GroupState::leaseHeld)
                .returns(Set.of(POD + 1), SyncRequest.GroupState::guardedPods)
                .returns(Set.of(POD + 2), SyncRequest.GroupState::unguardedPods)
                .returns(Set.of(), SyncRequest.GroupState::revokedPods)
                .returns("worker-1", SyncRequest.GroupState::votedFor)
                .returns(6L, SyncRequest.GroupState::sealedEpoch)
                .returns(true, SyncRequest.GroupState::majorityReachable);
        assertThat(Json.write(request)).isEqualTo(sample);
    }

    @ParameterizedTest
    @ValueSource(strings = {"e0b20ab2", "e5cc15e2"})
    void a_response_is_read_completely_and_written_identically(String release) throws IOException {
        var sample = Files.readString(SAMPLES.resolve(release + "/agent/sync-response.json"));

        var response = SyncResponse.read(sample);
        var rebuilt = SyncResponse.of(new InetSocketAddress(InetAddress.ofLiteral("192.0.2.10"), 8443), "v-8",
                response.assignments(), List.of(GROUP + 3), List.of(GROUP + 4));

        assertThat(response).isEqualTo(rebuilt);
        assertThat(Json.write(rebuilt)).isEqualTo(sample);
    }

    @Test
    void the_request_keys_of_0_2_0_keep_their_meaning() throws IOException {
        var request = SyncRequest.read(Files.readString(SAMPLES.resolve("e5cc15e2/agent/sync-request.json")));

        assertThat(request.withoutPairKeys()).containsExactly(GROUP + 2);
        assertThat(request.groups().getLast()).returns(Set.of(POD + 3), SyncRequest.GroupState::revokedPods)
                .returns(2, SyncRequest.GroupState::thaws)
                .returns(Set.of(POD + 4), SyncRequest.GroupState::unrequestedPods)
                .returns(Set.of("c0ffee"), SyncRequest.GroupState::exitedContainers);
    }
}
