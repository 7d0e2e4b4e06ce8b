package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.ReleasedSamples;
import io.quorate.sampling.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that every released metric still exists, because dashboards and alerts refer to metrics by name and label. */
class ReleasedMetricsTest {

    private static final Path CURRENT = Path.of("src/test/resources/io/quorate/metrics.txt");
    private static final Pattern METER = Pattern.compile("builder\\(\\s*\"(quorate\\.[a-z.]+)\"");
    private static final Pattern FAMILY = Pattern.compile("(?m)^# TYPE (quorate_\\w+) ");

    static List<Path> pages() { return ReleasedSamples.files("metrics.txt"); }

    @ParameterizedTest
    @MethodSource("pages")
    void each_released_metric_is_documented_with_the_same_type_and_labels(Path page) throws IOException {
        assertThat(declarations(page)).isNotEmpty().isSubsetOf(declarations(CURRENT));
    }

    @ParameterizedTest
    @MethodSource("pages")
    void each_released_metric_is_still_registered_in_the_sources(Path page) throws IOException {
        var meters = new HashSet<String>();
        for (var source : Checkout.sources()) {
            METER.matcher(Files.readString(source)).results().forEach(m -> meters.add(m.group(1).replace('.', '_')));
        }

        // Micrometer appends the unit and the kind to the name of a meter.
        assertThat(FAMILY.matcher(Files.readString(page)).results()
                .map(family -> family.group(1).replaceFirst("_(total|seconds|seconds_max)$", "")))
                .isNotEmpty().isSubsetOf(meters);
    }

    /** Returns the TYPE lines of a metrics page, and its series without label values and sample values. */
    private static List<String> declarations(Path page) throws IOException {
        return Files.readAllLines(page).stream().filter(line -> !line.startsWith("# HELP"))
                .map(line -> line.startsWith("#") ? line : line.replaceAll("=\"[^\"]*\"| \\S+$", "")).toList();
    }
}
