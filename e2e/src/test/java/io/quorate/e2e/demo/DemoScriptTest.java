package io.quorate.e2e.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is missing is said in one line before anything is built or started; and so by e2e/bench. */
class DemoScriptTest {
    private static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();

    @TempDir
    Path dir;
    private Path jdk;
    private Path path;
    private String script = "e2e/demo";

    private record Outcome(int code, String out, String err) {}

    /** A JDK, a Maven and a Go that say that they are new enough, and no others. */
    @BeforeEach
    void machine() throws IOException {
        jdk = dir.resolve("jdk");
        path = dir.resolve("path");
        jdk(jdk, "25.0.1");
        program(path.resolve("mvn"),
                "echo Apache Maven 3.8.7; [ $1 = -v ] || { echo built >" + dir.resolve("built") + "; exit 1; }");
        program(path.resolve("go"), "echo go version go1.26.8 linux/amd64");
        for (var tool : List.of("bash", "date", "dirname", "sed", "sort", "head", "grep", "mkdir", "cat", "rm",
                "flock", "readlink")) {
            var here = Stream.of(System.getenv("PATH").split(":")).map(folder -> Path.of(folder, tool))
                    .filter(Files::isExecutable).findFirst().orElseThrow();
            Files.createSymbolicLink(path.resolve(tool), here);
        }
    }

    @Test
    void an_unknown_argument_is_named() throws Exception {
        refused(run("--kepe"), "unknown argument --kepe: see e2e/demo --help");
    }

    @Test
    void a_kubernetes_that_is_not_there_is_named_with_those_that_are() throws Exception {
        for (var module : List.of("controlplane v1.37.2 // indirect", "controlplane-1.9 v1.9.1")) {
            var words = module.split(" ", 2);
            var folder = Files.createDirectories(dir.resolve("e2e").resolve(words[0]));
            Files.writeString(folder.resolve("go.mod"), "require k8s.io/kubernetes " + words[1] + "\n");
        }

        refused(run("--kubernetes", "1.3"), "--kubernetes: \"1.3\" is not available; choose one of 1.9, 1.37");
        refused(run("--kubernetes"), "--kubernetes: \"\" is not available; choose one of 1.9, 1.37");
        refused(run("--real-nodes", "--kubernetes", "1.9"), "--real-nodes supports only the newest Kubernetes");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                          | choose a benchmark: cost, failover, loss, votes, scale, memory, cli, agents, outage or soak
            cost --keep                 | cost runs several clusters of fixed sizes: omit --nodes and --keep
            loss scale                  | loss and scale: run one benchmark at a time
            loss --nodes                | --nodes: "" is not a number from 10 to 5000
            scale --nodes 9             | --nodes: "9" is not a number from 10 to 5000
            scale --groups 1e3          | --groups: "1e3" is not a number from 1 to 20000
            loss --groups 111           | --groups: "111" is not a number from 1 to 110
            failover --groups 2         | failover moves one group at a time: omit --groups
            outage --failure flood      | --failure: "flood" is unknown: see e2e/bench --help
            outage --layout flat        | --layout: "flat" is unknown: use external or stacked
            outage --failure all-nodes  | --failure: "all-nodes" needs --layout stacked
            soak --json /missing/a.json | --json: "/missing/a.json" cannot be written: name a file in a writable directory
            soak --json --keep          | --json: "--keep" cannot be written: name a file in a writable directory
            scale --layout stacked      | --layout and --json belong to the benchmarks outage and soak
            outage --storage nfs        | --storage: "nfs" is unknown: use attached or shared
            loss --storage shared       | --storage belongs to the benchmarks outage and soak
            soak --storage shared --layout stacked | --storage has an external control plane: omit --layout
            outage --storage shared --keep         | outage --storage takes only --runs and --json
            outage --storage shared --failure cut  | outage --storage takes only --runs and --json
            soak --storage attached --runs 2       | --runs and --failure belong to the benchmark outage
            loss --runs 2               | --runs and --failure belong to the benchmark outage
            outage --peers --case flood | --case: "flood" is unknown: see e2e/bench --help
            loss --peers                | --peers belongs to the benchmark outage, without --failure
            outage --case pacemaker     | --case and --no-interruptions belong to outage --peers
            outage --minutes 5          | --minutes belongs to the benchmark soak
            soak --minutes 0            | --minutes: "0" is not a number from 1 to 1440
            faliover                    | unknown argument faliover: see e2e/bench --help
            """)
    void what_cannot_be_measured_is_named(String arguments, String why) throws Exception {
        script = "e2e/bench";

        refused(run(arguments.isEmpty() ? new String[0] : arguments.split(" ")), why);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            outage --storage shared             | base=10,cut outage=shared,10
            outage --storage attached --runs 2  | base=2,cut outage=attached,2 outage=attached-tuned,2
            soak --storage shared               | soak=shared,60
            soak --storage attached --minutes 5 | soak=attached,5
            """)
    void the_storage_selects_the_clusters_of_a_benchmark(String arguments, String clusters) throws Exception {
        script = "e2e/bench";
        program(path.resolve("mvn"), "echo Apache Maven 3.8.7");
        program(jdk.resolve("bin/java"), "echo \"$@\"");
        program(dir.resolve("e2e/target/classpath"), "");

        assertThat(run(arguments.split(" ")).out()).endsWith("io.quorate.e2e.demo.Demo " + clusters + "\n");
    }

    @Test
    void help_needs_nothing() throws Exception {
        Files.delete(path.resolve("mvn"));

        var outcome = run("--keep", "--help");

        assertThat(outcome.code()).isZero();
        assertThat(outcome.out()).startsWith("e2e/demo [--real-nodes | --kubernetes VERSION] [--keep]")
                .contains("--keep  ");
        assertThat(outcome.err()).isEmpty();
    }

    @Test
    void a_machine_without_jdk_is_told_where_one_was_looked_for() throws Exception {
        jdk = dir.resolve("nowhere");

        refused(run(), "no JDK 25 or newer in JAVA_HOME (" + jdk + "), on the PATH or in ");
    }

    @Test
    void an_old_jdk_is_no_jdk() throws Exception {
        jdk(jdk, "21.0.9");

        refused(run(), "no JDK 25 or newer in JAVA_HOME (" + jdk + ")");
    }

    @Test
    void a_java_without_a_compiler_is_no_jdk() throws Exception {
        Files.delete(jdk.resolve("bin/javac"));

        refused(run(), "no JDK 25 or newer in JAVA_HOME (" + jdk + ")");
    }

    @Test
    void the_jdk_is_found_to_which_the_java_of_the_path_is_a_link() throws Exception {
        Files.createSymbolicLink(path.resolve("java"), jdk.resolve("bin/java"));
        jdk = dir.resolve("nowhere");

        assertThat(run().err()).contains("could not be built");
    }

    @Test
    void the_jdk_is_found_that_the_java_of_the_path_calls() throws Exception {
        program(path.resolve("java"), "echo '    java.home = " + jdk + "' >&2");
        jdk = dir.resolve("nowhere");

        assertThat(run().err()).contains("could not be built");
    }

    @Test
    void a_missing_maven_is_named() throws Exception {
        Files.delete(path.resolve("mvn"));

        refused(run(), "no mvn on the PATH: install Maven 3.8 or newer");
    }

    @Test
    void an_old_maven_is_named() throws Exception {
        program(path.resolve("mvn"), "echo Apache Maven 3.6.3");

        refused(run(), "Maven is too old (mvn reports 3.6.3): install Maven 3.8 or newer");
    }

    @Test
    void a_missing_go_is_named() throws Exception {
        Files.delete(path.resolve("go"));

        refused(run(), "no go on the PATH: install Go 1.26 or newer");
    }

    @Test
    void an_old_go_is_named() throws Exception {
        program(path.resolve("go"), "echo go version go1.9 linux/amd64");

        refused(run(), "Go is too old (go reports 1.9): install Go 1.26 or newer");
    }

    @Test
    void a_failed_build_is_told_by_its_first_error() throws Exception {
        program(path.resolve("mvn"), """
                echo Apache Maven 3.10.0
                [ $1 = -v ] || { echo '[ERROR] no space left on device'; echo '[ERROR] more'; exit 1; }
                """);

        var outcome = run();

        assertThat(outcome.code()).isEqualTo(2);
        assertThat(outcome.err()).hasLineCount(1).contains("could not be built: no space left on device");
    }

    @Test
    void what_a_failed_build_left_is_thrown_away_by_the_next() throws Exception {
        var halfWritten = dir.resolve("e2e/target/half-written");
        program(halfWritten, "");
        run();
        assertThat(halfWritten).exists();

        run();

        assertThat(halfWritten).doesNotExist();
    }

    @Test
    void a_target_that_cannot_be_made_is_named() throws Exception {
        program(dir.resolve("target"), "");

        refused(run(), dir + "/target cannot be written: free disk space");
    }

    @Test
    void a_target_in_which_nothing_can_be_written_is_named() throws Exception {
        Files.createDirectories(dir.resolve("target/lock"));

        refused(run(), dir + "/target cannot be written: free disk space");
    }

    @Test
    void a_full_disk_is_named() throws Exception {
        program(path.resolve("rm"), "");
        Files.createDirectories(dir.resolve("target"));
        Files.createSymbolicLink(dir.resolve("target/building"), Path.of("/dev/full"));

        refused(run(), dir + "/target cannot be written: free disk space");
    }

    @Test
    void what_an_interrupted_build_left_and_cannot_be_removed_is_named() throws Exception {
        program(path.resolve("rm"), "exit 1");
        program(dir.resolve("target/building"), "");

        refused(run(),
                "the output of an interrupted build cannot be removed: remove the target directory of each module");
    }

    @Test
    void an_interrupted_build_whose_process_number_another_has_now_is_not_waited_for() throws Exception {
        program(dir.resolve("target/building"), "");
        Files.writeString(dir.resolve("target/building"), ProcessHandle.current().pid() + "\n");

        assertThat(run().err()).contains("could not be built");
    }

    @Test
    void another_build_is_waited_for_and_that_is_said() throws Exception {
        Files.createDirectories(dir.resolve("target"));
        var other = new ProcessBuilder("flock", dir.resolve("target/lock").toString(), "cat").start();
        var hears = other.outputWriter();
        try (var says = other.inputReader()) {
            hears.append("has the lock\n").flush();
            assertThat(says.readLine()).isEqualTo("has the lock");
            var script = start();
            try (var out = script.inputReader()) {
                assertThat(out.readLine()).isEqualTo("Waiting for another build in " + dir + ".");
                assertThat(dir.resolve("built")).doesNotExist();

                hears.close();

                assertThat(out.readLine()).startsWith("Building Quorate");
                assertThat(script.waitFor()).isEqualTo(2);
            } finally {
                script.destroyForcibly();
            }
        } finally {
            other.destroyForcibly();
        }
    }

    private void refused(Outcome outcome, String why) {
        assertThat(outcome.code()).isEqualTo(2);
        assertThat(outcome.out()).isEmpty();
        assertThat(outcome.err()).hasLineCount(1).startsWith(script + ": " + why);
        assertThat(dir.resolve("built")).doesNotExist();
    }

    private Outcome run(String... arguments) throws Exception {
        var process = start(arguments);
        try {
            var out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Outcome(process.waitFor(), out, Files.readString(dir.resolve("err")));
        } finally {
            process.destroyForcibly();
        }
    }

    /** Starts a copy of the script, which looks for JDKs here and not where this machine has them. */
    private Process start(String... arguments) throws IOException {
        copy("build/jdk");
        copy("build/run");
        copy(script);
        var builder = new ProcessBuilder(dir.resolve(script).toString());
        builder.command().addAll(List.of(arguments));
        builder.environment().clear();
        builder.environment().put("PATH", path.toString());
        builder.environment().put("HOME", dir.toString());
        builder.environment().put("JAVA_HOME", jdk.toString());
        return builder.redirectError(dir.resolve("err").toFile()).start();
    }

    private void copy(String file) throws IOException {
        program(dir.resolve(file),
                Files.readString(CHECKOUT.resolve(file)).replace("/usr/lib/jvm", dir.resolve("jvm").toString()));
    }

    /** Its programs only tell that they were started, which takes a second each, and is not needed. */
    private void jdk(Path home, String version) throws IOException {
        for (var tool : List.of("bin/java", "bin/javac")) {
            program(home.resolve(tool), "echo started >" + dir.resolve("started"));
        }
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
    }

    private static void program(Path file, String script) throws IOException {
        Files.createDirectories(file.getParent());
        Files.deleteIfExists(file); // Not through a link to the machine's own.
        Files.writeString(file, script.startsWith("#!") ? script : "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
