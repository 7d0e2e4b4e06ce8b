package io.quorate.e2e.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.e2e.binaries.Binaries;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.fixture.Cluster;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.Sharded;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Everything at random, for a minute; {@code -Dsoak.minutes=60 -Dsoak.seed=7} for an hour, otherwise. At no time two
 * instances of a group run, and in the end all groups do. The report is in {@code target/soak-SEED.txt}.
 */
@Isolated("several operator processes must start and keep a leader, which fails beside other tests on two cores")
@Sharded
class SoakTest {

    private static final Duration LASTS = Duration.ofMinutes(Integer.getInteger("soak.minutes", 1));
    /** By default a minute in which nodes are away for long enough to be left by their groups. */
    private static final long SEED = Long.getLong("soak.seed", 12223);

    @Test
    void at_most_one_whatever_happens_and_in_the_end_all_are_active(@TempDir Path dir)
            throws InterruptedException, IOException {
        var options = ControlPlane.Options.quick(Binaries.ready(System.out::println));
        try (var plane = ControlPlane.start(dir, options)) {
            Cluster.install(plane);
            try (var soak = new Soak(plane, SEED)) {
                allActive(soak);
                try {
                    soak.play(SoakPlan.of(SEED, LASTS, Soak.NODES, Soak.OPERATORS, Soak.GROUPS));
                    allActive(soak);
                } finally {
                    var report = "soak of %d min with seed %d, %d nodes, %d groups, %d operators; logs in %s%n%s%n"
                            .formatted(LASTS.toMinutes(), SEED, Soak.NODES, Soak.GROUPS, Soak.OPERATORS, dir,
                                    soak.report());
                    Files.writeString(Path.of("target", "soak-" + SEED + ".txt"), report);
                    System.out.print(report);
                }
                assertThat(soak.fouls()).isEmpty();
            }
        }
    }

    private static void allActive(Soak soak) {
        Awaitility.await("all groups are active").atMost(Scene.PATIENCE.multipliedBy(2))
                .pollInterval(Duration.ofMillis(500)).ignoreExceptions()
                .untilAsserted(() -> {
                    soak.mend();
                    assertThat(soak.unwell()).isEmpty();
                });
    }
}
