package io.quorate.agent.vote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.PersistedVote;
import io.quorate.core.voting.VoterState;
import io.quorate.core.voting.VotingConfig;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VoterStateStoreTest {

    private static final String DB = "3f0c";
    private static final Member OTHER = new Member("w2", 22);
    private static final VoterState GRANTED = new VoterState(
            new PersistedVote(7, Optional.of(OTHER), Duration.ofSeconds(10)),
            Optional.of(new VotingConfig(6, List.of(new Member("w1", 11), OTHER, new Member("w3", 33)),
                    LeaseTiming.of(Duration.ofSeconds(8)))),
            true);

    @TempDir
    Path dir;

    private Path directory;

    @BeforeEach
    void chooseDirectory() { directory = dir.resolve("quorate"); }

    @Test
    void identity_and_votes_survive_a_restart() throws IOException {
        Member self;
        try (var store = VoterStateStore.open(directory, "w1")) {
            self = store.self();
            store.persist(DB, GRANTED);
        }
        try (var store = VoterStateStore.open(directory, "w1")) {
            assertThat(store.self()).isEqualTo(self).returns("w1", Member::node);
            assertThat(store.get(DB)).isEqualTo(GRANTED);
            assertThat(store.get("another")).isEqualTo(VoterState.NONE);
        }
    }

    @Test
    void a_sealed_epoch_without_a_voting_config_survives_a_restart() throws IOException {
        var sealed = new VoterState(new PersistedVote(7, Optional.empty(), Duration.ZERO), Optional.empty(), false);
        try (var store = VoterStateStore.open(directory, "w1")) {
            store.persist(DB, sealed);
        }
        try (var store = VoterStateStore.open(directory, "w1")) {
            assertThat(store.get(DB)).isEqualTo(sealed);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{}", "{\"schema\":2,\"epoch\":7,\"lock\":0,\"over\":false}", "[]",
            "{\"schema\":1,\"epoch\":7,\"licence\":{\"epoch\":7}}"})
    void a_corrupt_file_sets_the_state_aside_and_creates_a_new_identity(String corrupt) throws IOException {
        Member before;
        try (var store = VoterStateStore.open(directory, "w1")) {
            before = store.self();
            store.persist("another", GRANTED);
            store.persist(DB, GRANTED);
        }
        Files.writeString(directory.resolve("state").resolve(DB), corrupt);

        try (var store = VoterStateStore.open(directory, "w1")) {
            assertThat(store.self()).isNotEqualTo(before);
            assertThat(store.get("another")).isEqualTo(VoterState.NONE);
            assertThat(directory.resolve("broken-1").resolve(DB)).hasContent(corrupt);
        }
    }

    /** A node must keep its vote after a rollback to this version. */
    @Test
    void unknown_keys_from_a_later_version_are_ignored() throws IOException {
        Member self;
        try (var store = VoterStateStore.open(directory, "w1")) {
            self = store.self();
            store.persist(DB, GRANTED);
        }
        var file = directory.resolve("state").resolve(DB);
        Files.writeString(file, Files.readString(file).replaceFirst("\\{", "{\"since\":\"today\","));

        try (var store = VoterStateStore.open(directory, "w1")) {
            assertThat(store.self()).isEqualTo(self);
            assertThat(store.get(DB)).isEqualTo(GRANTED);
        }
    }

    @Test
    void a_missing_member_file_discards_the_votes() throws IOException {
        try (var store = VoterStateStore.open(directory, "w1")) {
            store.persist(DB, GRANTED);
        }
        Files.delete(directory.resolve("state").resolve("member"));

        try (var store = VoterStateStore.open(directory, "w1")) {
            assertThat(store.get(DB)).isEqualTo(VoterState.NONE);
        }
    }

    @Test
    void the_state_of_another_node_is_discarded() throws IOException {
        try (var store = VoterStateStore.open(directory, "w1")) {
            store.persist(DB, GRANTED);
        }
        try (var store = VoterStateStore.open(directory, "w9")) {
            assertThat(store.self().node()).isEqualTo("w9");
            assertThat(store.get(DB)).isEqualTo(VoterState.NONE);
        }
    }

    @Test
    void an_interrupted_write_changes_nothing() throws IOException {
        try (var store = VoterStateStore.open(directory, "w1")) {
            store.persist(DB, GRANTED);
        }
        Files.writeString(directory.resolve("state").resolve(DB + ".half"), "{\"schema\":1,\"ep");

        try (var store = VoterStateStore.open(directory, "w1")) {
            assertThat(store.get(DB)).isEqualTo(GRANTED);
        }
    }

    @Test
    void only_one_process_can_open_the_directory() throws IOException {
        try (var _ = VoterStateStore.open(directory, "w1")) {
            // Another process would block; within one JVM, the second lock throws.
            assertThatThrownBy(() -> VoterStateStore.open(directory, "w1"))
                    .isInstanceOf(OverlappingFileLockException.class);
        }
        VoterStateStore.open(directory, "w1").close();
    }

    @Test
    void a_waiting_successor_is_detected() throws IOException {
        try (var store = VoterStateStore.open(directory, "w1");
                var successor = FileChannel.open(directory.resolve("next"), StandardOpenOption.WRITE)) {
            assertThat(store.hasSuccessor()).isFalse();
            successor.lock();
            assertThat(store.hasSuccessor()).isTrue();
        }
    }

    @Test
    void removing_a_group_deletes_its_file() throws IOException {
        try (var store = VoterStateStore.open(directory, "w1")) {
            store.persist(DB, GRANTED);
            store.remove(DB);
            assertThat(store.groups()).isEmpty();
        }
        assertThat(directory.resolve("state").resolve(DB)).doesNotExist();
    }

    @Test
    void a_failed_write_changes_nothing_and_is_repeated() throws IOException {
        try (var store = VoterStateStore.open(directory, "w1")) {
            store.persist(DB, GRANTED);
            var state = directory.resolve("state");
            Files.move(state, dir.resolve("gone"));

            assertThatThrownBy(() -> store.persist(DB, VoterState.NONE)).isInstanceOf(IOException.class);
            assertThat(store.get(DB)).isEqualTo(GRANTED);

            Files.createDirectory(state);
            store.persist(DB, GRANTED);
            assertThat(state.resolve(DB)).as("the file is unknown after a failed write, so it is rewritten").exists();
        }
    }

    @Test
    void a_closed_store_rejects_writes() throws IOException {
        var store = VoterStateStore.open(directory, "w1");
        store.close();

        assertThatThrownBy(() -> store.persist(DB, GRANTED)).isInstanceOf(IOException.class);
        try (var successor = VoterStateStore.open(directory, "w1")) {
            assertThat(successor.get(DB)).isEqualTo(VoterState.NONE);
        }
    }

    @Test
    void only_the_owner_can_access_the_directory() throws IOException {
        VoterStateStore.open(directory, "w1").close();

        assertThat(Files.getPosixFilePermissions(directory)).extracting(Enum::name)
                .allSatisfy(p -> assertThat(p).startsWith("OWNER"));
    }
}
