package io.quorate.e2e.realnode;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When two have written at once. */
class WritesTest {

    @TempDir
    Path dir;

    @Test
    void one_after_the_other_is_no_foul() throws IOException {
        assertThat(fouls("a db-0 n1 1 10", "a db-0 n1 1 20", "b db-0 n2 2 30", "b db-0 n2 2 40")).isEmpty();
    }

    @Test
    void a_container_that_is_started_again_is_the_same_pod() throws IOException {
        assertThat(fouls("a db-0 n1 1 10", "a db-0 n1 1 900")).isEmpty();
    }

    @Test
    void one_between_two_lines_of_another_is_a_foul() throws IOException {
        assertThat(fouls("a db-0 n1 1 10", "b db-0 n2 2 20", "a db-0 n1 1 30"))
                .containsExactly("db-0/b on n2 began before the end of db-0/a on n1");
    }

    @Test
    void an_older_epoch_after_a_newer_one_is_a_foul() throws IOException {
        assertThat(fouls("b db-0 n2 2 10", "a db-0 n1 1 20"))
                .containsExactly("db-0/a on n1 has an older epoch than db-0/b on n2");
    }

    @Test
    void a_clock_that_is_wrong_makes_no_foul_and_hides_none() throws IOException {
        assertThat(fouls("a db-0 n1 1 10", "a db-0 n1 1 20", "b db-0 n2 2 15", "b db-0 n2 2 25")).isEmpty();
        assertThat(fouls("a db-0 n1 1 10", "b db-0 n2 2 100", "a db-0 n1 1 20")).hasSize(1);
    }

    @Test
    void a_pod_that_stops_before_its_successor_starts_has_no_overlap() throws IOException {
        assertThat(overlapOfA("a@1", "a@2", "b@20", "b@40")).isZero();
    }

    @Test
    void overlap_lasts_from_the_first_to_the_last_write_after_the_resume() throws IOException {
        assertThat(overlapOfA("a@1", "b@20", "b@50", "a@50", "b@55", "a@55", "b@59", "a@59", "b@70")).hasSeconds(9);
    }

    @Test
    void a_wrong_clock_of_the_paused_pod_does_not_hide_overlap() throws IOException {
        assertThat(overlapOfA("a@3601", "b@50", "a@3602", "b@59", "a@3603")).hasSeconds(9);
    }

    @Test
    void a_timestamp_taken_before_the_pause_does_not_add_the_pause_to_the_overlap() throws IOException {
        assertThat(overlapOfA("a@1", "b@20", "b@50", "a@2", "b@51", "a@51")).hasSeconds(1);
    }

    @Test
    void a_predecessor_does_not_count_as_overlap() throws IOException {
        assertThat(overlapOfA("z@1", "a@10", "a@11", "b@50", "a@50", "b@52", "a@52")).hasSeconds(2);
    }

    /** Each write is given as {@code pod@seconds}, by the clock of that pod's node. */
    private Duration overlapOfA(String... writes) throws IOException {
        var lines = Stream.of(writes).map(write -> write.replace("@", " db-0 node 1 ") + "000000000").toList();
        return new Writes(Files.write(dir.resolve("writes"), lines)).overlapOf("a");
    }

    private List<String> fouls(String... lines) throws IOException {
        return new Writes(Files.write(dir.resolve("writes"), List.of(lines))).fouls();
    }
}
