package io.quorate.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The samples of format version 1 that released agents wrote, and the values that they were given. */
public final class ReleasedAgentSamples {

    public static final Path DIRECTORY = Path.of("../operator/src/test/resources/released/e0b20ab2/agent");
    /** The samples that differ in 0.2.0. Methods that take the name of a sample also accept a path below this directory. */
    public static final Path WITH_PAIR_KEYS = Path.of("../operator/src/test/resources/released/e5cc15e2/agent")
            .toAbsolutePath();
    public static final String BOOT_ID = "fa959b0e-0ae1-4b24-94b9-e13f87bac777";
    public static final Member WORKER_1 = new Member("worker-1", 1192251988934916058L);
    public static final Member WORKER_2 = new Member("worker-2", 22);
    public static final Member WORKER_3 = new Member("worker-3", 33);
    public static final VotingConfig CONFIG = new VotingConfig(7, List.of(WORKER_1, WORKER_2, WORKER_3),
            new LeaseTiming(Duration.ofSeconds(8), Duration.ofSeconds(10)));

    private ReleasedAgentSamples() {}

    public static String groupUid(int digit) { return "3f0c9a52-6a1e-4c57-9a3e-0f4d2a6b8c1" + digit; }

    public static String podUid(int digit) { return "7ba78402-565f-489e-a639-d070a79ccfc" + digit; }

    /** Copies a sample directory to {@code target}, so that the code under test cannot change the samples. */
    public static Path copy(String sample, Path target) throws IOException {
        Files.createDirectories(target);
        for (var name : contents(DIRECTORY.resolve(sample)).keySet()) {
            Files.copy(DIRECTORY.resolve(sample).resolve(name), target.resolve(name));
        }
        return target;
    }

    /** Asserts that {@code written} has the same file names and contents as a sample directory. */
    public static void assertSameFiles(String sample, Path written) throws IOException {
        assertThat(contents(written)).isNotEmpty().isEqualTo(contents(DIRECTORY.resolve(sample)));
    }

    private static Map<String, String> contents(Path directory) throws IOException {
        var contents = new TreeMap<String, String>();
        try (var files = Files.newDirectoryStream(directory)) {
            for (var file : files) {
                contents.put(file.getFileName().toString(), Files.readString(file));
            }
        }
        return contents;
    }
}
