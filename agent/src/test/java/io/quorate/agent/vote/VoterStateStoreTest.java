package io.quorate.agent.vote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.agent.host.DiskSpace;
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

    @Test
    void a_full_disk_is_told_of_before_anything_is_lost() {
        var unlimited = Path.of("/proc");

        assertThat(DiskSpace.problem(dir, 0)).isEmpty();
        assertThat(DiskSpace.problem(dir, Long.MAX_VALUE)).contains(dir + " is full");
        assertThat(DiskSpace.problem(unlimited, Long.MAX_VALUE)).as("it has no size")
                .isNotEqualTo(Optional.of(unlimited + " is full"));
    }

    private static final String DB = "3f0c";
    private static final Member OTHER = new Member("w2", 22);
    private static final VoterState GRANTED = new VoterState(
            new PersistedVote(7, Optional.of(OTHER), Duration.ofSeconds(10)),
            Optional.of(new VotingConfig(6, List.of(new Member("w1", 11), OTHER, new Member("w3", 33)),
                    LeaseTiming.of(Duration.ofSeconds(8)))),
            true);

    @TempDir
    Path dir;

    private Path folder;

    @BeforeEach
    void folder() { folder = dir.resolve("quorate"); }

    @Test
    void a_node_that_starts_anew_is_the_same_and_keeps_its_word() throws IOException {
        Member self;
        try (var home = VoterStateStore.open(folder, "w1")) {
            self = home.self();
            home.persist(DB, GRANTED);
        }
        try (var home = VoterStateStore.open(folder, "w1")) {
            assertThat(home.self()).isEqualTo(self).returns("w1", Member::node);
            assertThat(home.get(DB)).isEqualTo(GRANTED);
            assertThat(home.get("another")).isEqualTo(VoterState.NONE);
        }
    }

    @Test
    void a_sealed_group_that_this_node_never_ran_is_read_as_written() throws IOException {
        var sealed = new VoterState(new PersistedVote(7, Optional.empty(), Duration.ZERO), Optional.empty(), false);
        try (var home = VoterStateStore.open(folder, "w1")) {
            home.persist(DB, sealed);
        }
        try (var home = VoterStateStore.open(folder, "w1")) {
            assertThat(home.get(DB)).isEqualTo(sealed);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{}", "{\"schema\":2,\"epoch\":7,\"lock\":0,\"over\":false}", "[]",
            "{\"schema\":1,\"epoch\":7,\"licence\":{\"epoch\":7}}"})
    void who_has_lost_a_word_is_somebody_else_and_what_is_left_is_set_aside(String broken) throws IOException {
        Member before;
        try (var home = VoterStateStore.open(folder, "w1")) {
            before = home.self();
            home.persist("another", GRANTED);
            home.persist(DB, GRANTED);
        }
        Files.writeString(folder.resolve("state").resolve(DB), broken);

        try (var home = VoterStateStore.open(folder, "w1")) {
            assertThat(home.self()).isNotEqualTo(before);
            assertThat(home.get("another")).isEqualTo(VoterState.NONE);
            assertThat(folder.resolve("broken-1").resolve(DB)).hasContent(broken);
        }
    }

    /** Who goes back to this version must not lose his vote for it. */
    @Test
    void what_a_later_version_has_added_is_left_out() throws IOException {
        Member self;
        try (var home = VoterStateStore.open(folder, "w1")) {
            self = home.self();
            home.persist(DB, GRANTED);
        }
        var file = folder.resolve("state").resolve(DB);
        Files.writeString(file, Files.readString(file).replaceFirst("\\{", "{\"since\":\"today\","));

        try (var home = VoterStateStore.open(folder, "w1")) {
            assertThat(home.self()).isEqualTo(self);
            assertThat(home.get(DB)).isEqualTo(GRANTED);
        }
    }

    @Test
    void who_has_lost_only_his_number_is_somebody_else_too() throws IOException {
        try (var home = VoterStateStore.open(folder, "w1")) {
            home.persist(DB, GRANTED);
        }
        Files.delete(folder.resolve("state").resolve("member"));

        try (var home = VoterStateStore.open(folder, "w1")) {
            assertThat(home.get(DB)).isEqualTo(VoterState.NONE);
        }
    }

    @Test
    void a_disk_that_comes_to_another_node_has_promised_nothing() throws IOException {
        try (var home = VoterStateStore.open(folder, "w1")) {
            home.persist(DB, GRANTED);
        }
        try (var home = VoterStateStore.open(folder, "w9")) {
            assertThat(home.self().node()).isEqualTo("w9");
            assertThat(home.get(DB)).isEqualTo(VoterState.NONE);
        }
    }

    @Test
    void a_write_that_was_cut_off_changes_nothing() throws IOException {
        try (var home = VoterStateStore.open(folder, "w1")) {
            home.persist(DB, GRANTED);
        }
        Files.writeString(folder.resolve("state").resolve(DB + ".half"), "{\"schema\":1,\"ep");

        try (var home = VoterStateStore.open(folder, "w1")) {
            assertThat(home.get(DB)).isEqualTo(GRANTED);
        }
    }

    @Test
    void one_process_alone_speaks_for_a_folder() throws IOException {
        try (var _ = VoterStateStore.open(folder, "w1")) {
            // Another process would wait.
            assertThatThrownBy(() -> VoterStateStore.open(folder, "w1"))
                    .isInstanceOf(OverlappingFileLockException.class);
        }
        VoterStateStore.open(folder, "w1").close();
    }

    @Test
    void who_speaks_for_a_folder_learns_that_another_waits() throws IOException {
        try (var home = VoterStateStore.open(folder, "w1");
                var next = FileChannel.open(folder.resolve("next"), StandardOpenOption.WRITE)) {
            assertThat(home.hasSuccessor()).isFalse();
            next.lock();
            assertThat(home.hasSuccessor()).isTrue();
        }
    }

    @Test
    void of_a_group_that_is_gone_nothing_is_left() throws IOException {
        try (var home = VoterStateStore.open(folder, "w1")) {
            home.persist(DB, GRANTED);
            home.remove(DB);
            assertThat(home.groups()).isEmpty();
        }
        assertThat(folder.resolve("state").resolve(DB)).doesNotExist();
    }

    @Test
    void nothing_is_promised_that_is_not_on_the_disk() throws IOException {
        try (var home = VoterStateStore.open(folder, "w1")) {
            home.persist(DB, GRANTED);
            var state = folder.resolve("state");
            Files.move(state, dir.resolve("gone"));

            assertThatThrownBy(() -> home.persist(DB, VoterState.NONE)).isInstanceOf(IOException.class);
            assertThat(home.get(DB)).isEqualTo(GRANTED);

            Files.createDirectory(state);
            home.persist(DB, GRANTED);
            assertThat(state.resolve(DB)).as("who knows what the write that failed has left").exists();
        }
    }

    @Test
    void who_has_let_the_folder_go_writes_nothing_more_into_it() throws IOException {
        var home = VoterStateStore.open(folder, "w1");
        home.close();

        assertThatThrownBy(() -> home.persist(DB, GRANTED)).isInstanceOf(IOException.class);
        try (var next = VoterStateStore.open(folder, "w1")) {
            assertThat(next.get(DB)).isEqualTo(VoterState.NONE);
        }
    }

    @Test
    void nobody_else_reads_the_folder() throws IOException {
        VoterStateStore.open(folder, "w1").close();

        assertThat(Files.getPosixFilePermissions(folder)).extracting(Enum::name)
                .allSatisfy(p -> assertThat(p).startsWith("OWNER"));
    }
}
