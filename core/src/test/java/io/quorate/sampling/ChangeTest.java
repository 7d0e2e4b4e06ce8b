package io.quorate.sampling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In a repository whose last commit is three hours after the one before, and five after the third. */
class ChangeTest {

    private static final int HOUR = 3600;

    @TempDir
    Path dir;

    private Path repository;

    @BeforeEach
    void history() throws IOException {
        repository = Files.createDirectory(dir.resolve("repository"));
        git(repository, "init", "-q");
        commit("first", 0);
        commit("second", 24);
        commit("third", 67);
        commit("fourth", 69);
        commit("fifth", 72);
    }

    private void commit(String file, int hour) throws IOException {
        write(file);
        git(repository, "add", ".");
        var who = "Somebody <somebody@example.com> " + (1_700_000_000 + hour * HOUR) + " +0000";
        var tree = git(repository, "write-tree").getFirst();
        var parent = new Git(repository).run("rev-parse", "--verify", "HEAD").map(h -> "parent " + h.getFirst() + "\n");
        var object = Files.writeString(dir.resolve("commit"),
                "tree " + tree + "\n" + parent.orElse("") + "author " + who + "\ncommitter " + who + "\n\n" + file
                        + "\n");
        git(repository, "reset", "-q",
                git(repository, "hash-object", "-w", "-t", "commit", object.toString()).getFirst());
    }

    private void write(String file) throws IOException {
        Files.writeString(Files.createDirectories(repository.resolve("folder")).resolve(file), file);
    }

    private static List<String> git(Path folder, String... words) { return new Git(folder).lines(words); }

    private static Change change(Path folder) { return Change.in(folder, Optional.empty(), Optional.empty()); }

    @Test
    void the_change_is_what_was_committed_within_four_hours() {
        assertThat(change(repository.resolve("folder")).files()).containsExactlyInAnyOrder("folder/fourth",
                "folder/fifth");
    }

    @Test
    void what_is_not_committed_yet_belongs_to_it() throws IOException {
        write("new");
        Files.writeString(repository.resolve("folder/first"), "changed");
        assertThat(change(repository.resolve("folder")).files()).contains("folder/new", "folder/first");
    }

    @Test
    void it_may_begin_elsewhere() {
        assertThat(Change.in(repository, Optional.empty(), Optional.of("HEAD~3")).files()).hasSize(3);
    }

    @Test
    void each_commit_has_the_next_number() {
        assertThat(change(repository).number()).isEqualTo(5);
        assertThat(Change.in(repository, Optional.of("HEAD~1"), Optional.empty()).number()).isEqualTo(4);
    }

    @Test
    void a_shallow_clone_has_a_number_too() {
        git(dir, "clone", "-q", "--depth", "1", repository.toUri().toString(), "shallow");
        var shallow = change(dir.resolve("shallow"));
        assertThat(shallow.number()).isGreaterThan(5);
        assertThat(shallow.files()).isEmpty();
        assertThat(shallow.commit()).endsWith("in a shallow clone");
    }

    @Test
    void where_git_knows_nothing_the_draw_is_always_the_same() {
        assertThat(change(dir)).isEqualTo(change(dir)).returns(0L, Change::number);
    }

    @Test
    void a_commit_that_is_not_there_is_named() {
        assertThatThrownBy(() -> Change.in(repository, Optional.of("cafe"), Optional.empty()))
                .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("cafe");
    }
}
