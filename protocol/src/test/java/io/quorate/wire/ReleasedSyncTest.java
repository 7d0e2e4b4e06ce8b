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

/** Checks the sync messages against those of release e0b20ab2, so that an operator and agents of both versions can be mixed. */
class ReleasedSyncTest {

    private static final Path SAMPLES = Path.of("../operator/src/test/resources/released/e0b20ab2/agent");
    private static final String GROUP = "3f0c9a52-6a1e-4c57-9a3e-0f4d2a6b8c1";
    private static final String POD = "7ba78402-565f-489e-a639-d070a79ccfc";

    @Test
    void a_request_is_read_completely_and_written_identically() throws IOException {
        var sample = Files.readString(SAMPLES.resolve("sync-request.json"));

        var request = SyncRequest.read(sample);

        assertThat(request).returns("v-7", SyncRequest::knownVersion)
                .returns("/var/lib/quorate is full", SyncRequest::error);
        assertThat(request.groups().getFirst()).returns(true, SyncRequest.GroupState::leaseHeld)
                .returns(Set.of(POD + 1), SyncRequest.GroupState::guardedPods)
                .returns(Set.of(POD + 2), SyncRequest.GroupState::unguardedPods)
                .returns(Set.of(), SyncRequest.GroupState::revokedPods)
                .returns("worker-1", SyncRequest.GroupState::votedFor)
                .returns(6L, SyncRequest.GroupState::sealedEpoch)
                .returns(true, SyncRequest.GroupState::reachesMajority);
        assertThat(Json.write(request)).isEqualTo(sample);
    }

    @Test
    void a_response_is_read_completely_and_written_identically() throws IOException {
        var sample = Files.readString(SAMPLES.resolve("sync-response.json"));

        var response = SyncResponse.read(sample);
        var rebuilt = SyncResponse.of(new InetSocketAddress(InetAddress.ofLiteral("192.0.2.10"), 8443), "v-8",
                response.assignments(), List.of(GROUP + 3), List.of(GROUP + 4));

        assertThat(response).isEqualTo(rebuilt);
        assertThat(Json.write(rebuilt)).isEqualTo(sample);
    }
}
