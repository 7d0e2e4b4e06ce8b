package io.quorate.agent.vote;

import static io.quorate.agent.ReleasedAgentSamples.CONFIG;
import static io.quorate.agent.ReleasedAgentSamples.WORKER_1;
import static io.quorate.agent.ReleasedAgentSamples.WORKER_2;
import static io.quorate.agent.ReleasedAgentSamples.assertSameFiles;
import static io.quorate.agent.ReleasedAgentSamples.copy;
import static io.quorate.agent.ReleasedAgentSamples.groupUid;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.voting.PersistedVote;
import io.quorate.core.voting.VoterState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a node keeps its identity and its votes across an upgrade from a released version, and across a rollback. */
class ReleasedVoterStateTest {

    private static final Duration LOCK = Duration.ofSeconds(10);
    private static final Map<String, VoterState> STATES = Map.of(
            groupUid(1), new VoterState(new PersistedVote(7, Optional.of(WORKER_1), LOCK, Duration.ofSeconds(14)),
                    Optional.of(CONFIG), false),
            groupUid(2), new VoterState(new PersistedVote(9, Optional.empty(), LOCK, Duration.ZERO),
                    Optional.of(CONFIG), true),
            groupUid(3), new VoterState(
                    new PersistedVote(3, Optional.of(WORKER_2), PersistedVote.NO_EXPIRY, Duration.ZERO),
                    Optional.empty(), false));

    @TempDir
    Path directory;

    @Test
    void the_identity_and_the_votes_are_read_completely() throws IOException {
        copy("disk/state", directory.resolve("state"));

        try (var store = VoterStateStore.open(directory, WORKER_1.node())) {
            assertThat(store.self()).isEqualTo(WORKER_1);
            assertThat(store.groups()).isEqualTo(STATES.keySet());
            STATES.forEach((group, state) -> assertThat(store.get(group)).isEqualTo(state));
        }
    }

    @Test
    void the_identity_and_the_votes_are_written_identically() throws IOException {
        try (var store = VoterStateStore.open(directory, WORKER_1.node())) {
            for (var state : STATES.entrySet()) {
                store.persist(state.getKey(), state.getValue());
            }
            // A new store draws a random number for its identity, so substitute the number of the sample.
            var identity = directory.resolve("state/member");
            Files.writeString(identity, Files.readString(identity).replace(Long.toString(store.self().number()),
                    Long.toString(WORKER_1.number())));
        }

        assertSameFiles("disk/state", directory.resolve("state"));
    }
}
