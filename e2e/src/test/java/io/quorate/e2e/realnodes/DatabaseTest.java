package io.quorate.e2e.realnodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.e2e.bench.DatabaseCluster;
import io.quorate.e2e.bench.Failure;
import io.quorate.e2e.bench.FailureSchedule;
import io.quorate.e2e.bench.Layout;
import io.quorate.e2e.bench.OutageTrial;
import io.quorate.e2e.bench.Scenario;
import io.quorate.e2e.bench.StackedFailure;
import io.quorate.e2e.binaries.Binaries;
import io.quorate.e2e.fixture.HelmChart;
import io.quorate.e2e.fixture.realnode.OnRealNodes;
import io.quorate.e2e.realnode.OperatorImage;
import io.quorate.sampling.Shard;
import io.quorate.sampling.Tags;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Plays the failures of {@code e2e/bench outage}. The benchmark measures their duration, and this test checks their outcome. */
@Isolated
@OnRealNodes
class DatabaseTest {

    private static final Duration API_SERVER_OUTAGE = Duration.ofMinutes(Boolean.getBoolean("quorate.full") ? 10 : 1);

    @BeforeAll
    static void checkPrerequisites() {
        assumeTrue(Files.exists(OperatorImage.FILES),
                "The image has not been built: run mvn -DskipTests -pl dist -am package");
    }

    @Test
    @Tag(Tags.CI)
    void no_acknowledged_row_is_lost_in_a_power_cut(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path dir) {
        play(Failure.POWER_OFF, dir);
    }

    /** The node has the leaders of etcd and of the operators, and all of the operators' connections. */
    @Test
    @Tag(Tags.CI)
    void a_group_fails_over_although_its_node_was_part_of_the_control_plane(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path dir) {
        // A dead watch that goes unnoticed lasts for three minutes.
        assertThat(play(StackedFailure.ACTIVE_NODE, dir).gap().length()).isLessThan(Duration.ofSeconds(30));
    }

    static List<Scenario> otherFailures() {
        return Shard.select("PostgreSQL failures",
                Stream.of(Layout.values()).flatMap(layout -> layout.scenarios().stream())
                        .filter(failure -> failure != Failure.POWER_OFF && failure != StackedFailure.ACTIVE_NODE)
                        .toList());
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("otherFailures")
    @Tag(Tags.SHARDED)
    void no_acknowledged_row_is_lost_and_no_person_is_needed(Scenario failure,
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path dir) {
        play(failure, dir);
    }

    private static OutageTrial.Result play(Scenario failure, Path dir) {
        var layout = Stream.of(Layout.values()).filter(l -> l.scenarios().contains(failure)).findFirst().orElseThrow();
        DatabaseCluster.check(layout);
        try (var cluster = new DatabaseCluster(dir, Binaries.ready(System.out::println), Path.of(HelmChart.DIRECTORY),
                layout)) {
            var result = new OutageTrial(cluster,
                    new FailureSchedule.Round(failure, 0, DatabaseCluster.CALM, API_SERVER_OUTAGE)).play();
            assertThat(result.problems()).as(failure.description()).isEmpty();
            return result;
        }
    }
}
