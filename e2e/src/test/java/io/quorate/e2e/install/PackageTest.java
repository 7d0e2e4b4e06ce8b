package io.quorate.e2e.install;

import static io.quorate.e2e.fixture.Scene.GROUP;
import static io.quorate.e2e.fixture.Scene.STATEFUL_SET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.fixture.Cli;
import io.quorate.e2e.fixture.Cluster;
import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.OperatorSetup;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.TestWebhook;
import io.quorate.e2e.process.ChildProcess;
import io.quorate.e2e.process.Command;
import io.quorate.e2e.realnode.OperatorImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the release packages work without a checkout, a JDK or the host's environment variables. */
@OnCluster
class PackageTest {

    private static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();

    @BeforeAll
    static void requirePackages() {
        assumeTrue(Files.exists(archive("tar.gz")),
                "The packages have not been built: run mvn -DskipTests -pl dist -am package");
    }

    @Test
    @ResourceLock(TestWebhook.PORT)
    void the_image_runs_a_group_and_passes_check_install(Scene scene) throws IOException {
        scene.create(OperatorSetup.LEADER_ELECTION_RBAC, GROUP, STATEFUL_SET);
        var log = scene.plane().log("image-" + scene.namespace());
        var operator = ChildProcess.start("image", imageCommand(scene), Map.of(), log);
        try (var _ = TestWebhook.forDrains(scene.plane())) {
            scene.awaitActive(1);

            assertThat(Command.run(imageCommand(scene, "check-install", "--operator-namespace=" + scene.namespace(),
                    "--namespaces=" + scene.namespace()), Map.of())).contains(" is the leader\n",
                            "New pods of groups in namespace " + scene.namespace() + " get the scheduling gate",
                            "The API server reaches the drain webhook");
            assertThat(log).content().doesNotContainIgnoringCase("[warning]", "[error]", "WARNING:");
        } finally {
            operator.stop(Duration.ofSeconds(5));
        }
    }

    @Test
    void the_archive_contains_the_cli_and_the_chart(Scene scene, @TempDir Path dir) {
        var plane = scene.plane();
        Command.run(List.of("tar", "-xzf", archive("tar.gz").toString(), "-C", dir.toString(),
                "--strip-components=1"), Map.of());

        assertThat(
                Command.run(List.of("env", "-i", "PATH=/usr/bin:/bin", dir.resolve("bin/kubectl-quorate").toString()),
                        Map.of()))
                .startsWith("Usage: kubectl quorate");
        scene.active(STATEFUL_SET);
        scene.awaitRest();
        // Only the short option takes the launcher's quick path.
        assertThat(Stream.of("-n", "--namespace")
                .map(option -> Command.run(List.of("env", "-i",
                        "PATH=" + plane.binaries().kubectl().getParent() + ":/usr/bin:/bin", "HOME=" + dir,
                        dir.resolve("bin/kubectl-quorate").toString(), "status", option, scene.namespace(),
                        "--kubeconfig=" + plane.adminKubeconfig()), Map.of())))
                .containsOnly(Cli.run(plane.adminKubeconfig(), "status db -n " + scene.namespace()).out());
        assertThat(plane.helm("lint", "--strict", dir.resolve("charts/quorate").toString()))
                .contains("0 chart(s) failed");
    }

    @Test
    void the_krew_manifest_describes_the_archive() throws IOException {
        var manifest = CHECKOUT.resolve("dist/target/krew/quorate.yaml");
        assumeTrue(Files.exists(manifest)
                && Files.getLastModifiedTime(manifest).compareTo(Files.getLastModifiedTime(archive("tar.gz"))) >= 0,
                "The krew manifest has not been built: run mvn -DskipTests -pl dist -am verify");
        var platform = new YAMLMapper().readTree(manifest.toFile()).at("/spec/platforms/0");

        assertThat(archive("tar.gz")).hasDigest("SHA-256", platform.get("sha256").asText());
        assertThat(Command.run(List.of("tar", "-tzf", archive("tar.gz").toString()), Map.of()).lines())
                .contains(platform.at("/files/0/from").asText().replace("*", platform.get("bin").asText()));
    }

    @Test
    void the_sbom_lists_the_libraries_of_the_image() throws IOException {
        var components = new ObjectMapper().readTree(OperatorImage.FILES.resolve("sbom.cdx.json").toFile())
                .get("components");

        assertThat(OperatorImage.FILES.resolve("lib").toFile().list()).containsExactlyInAnyOrderElementsOf(
                components.valueStream().map(PackageTest::fileName).toList());
    }

    private static String fileName(JsonNode component) {
        var classifier = Pattern.compile("classifier=([^&]+)").matcher(component.get("purl").asText());
        return component.get("name").asText() + "-" + component.get("version").asText()
                + (classifier.find() ? "-" + classifier.group(1) : "") + ".jar";
    }

    @Test
    void the_packaged_chart_renders_like_the_source_chart(ControlPlane plane) {
        assertThat(plane.helm("template", "quorate", archive("tgz").toString(), "--include-crds")).isEqualTo(
                plane.helm("template", "quorate", CHECKOUT.resolve("charts/quorate").toString(), "--include-crds"));
    }

    /** Machine code from the build machine would crash with SIGILL on a node whose processor lacks an instruction. */
    @ParameterizedTest
    @ValueSource(strings = {"quorate", "agent", "guard"})
    void the_aot_caches_contain_no_machine_code(String cache) {
        var jar = OperatorImage.FILES.resolve(cache.equals("quorate") ? "quorate.jar" : "quorate-" + cache + ".jar");

        assertThat(Command
                .run(List.of(OperatorImage.FILES.resolve("runtime/bin/java").toString(), "-XX:+UseSerialGC", "-Xmx1g",
                        "-XX:AOTCache=" + OperatorImage.FILES.resolve(cache + ".aot"),
                        "-Xlog:aot=info,aot+codecache*=debug", "-cp", jar.toString(),
                        "--version"), Map.of()))
                .contains("Mapped static").doesNotContain("AOT code entries");
    }

    private static Path archive(String extension) {
        return CHECKOUT.resolve("dist/target/quorate-" + System.getProperty("quorate.version") + "." + extension);
    }

    /** Returns the image's entrypoint with these arguments, in an environment that has only the operator's settings. */
    private static List<String> imageCommand(Scene scene, String... arguments) throws IOException {
        var entrypoint = OperatorImage.dockerfileArgument("ENTRYPOINT").replace("/quorate/", OperatorImage.FILES + "/");
        var command = new ArrayList<>(List.of("env", "-i",
                "KUBECONFIG=" + scene.plane().serviceAccountKubeconfig(Cluster.INSTALLED, "quorate"),
                "QUORATE_NAMESPACE=" + scene.namespace(), "QUORATE_WATCH_NAMESPACES=" + scene.namespace(),
                "QUORATE_KUBELET_MANAGERS=kubelet,kwok", "QUORATE_HTTP_PORT=0"));
        command.addAll(List.of(new ObjectMapper().readValue(entrypoint, String[].class)));
        return Stream.concat(command.stream(), Stream.of(arguments)).toList();
    }
}
