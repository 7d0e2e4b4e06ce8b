package io.quorate.e2e.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.e2e.binaries.Binaries;
import io.quorate.e2e.fixture.Cli;
import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.process.Command;
import io.quorate.e2e.process.CommandFailed;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code bin/kubectl-quorate}, as kubectl finds it on the PATH. */
@OnCluster
class KubectlPluginTest {
    private static final String OLD = """
            apiVersion: v1
            kind: Pod
            metadata: {name: old, namespace: %s, labels: {quorate.io/group: db}}
            spec:
              nodeName: nowhere
              containers: [{name: app, image: none}]
              volumes: [{name: quorate-votes, csi: {driver: quorate.io}}]
            """;
    private static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();

    @Test
    void kubectl_tells_its_commands() {
        assertThat(quorate(CHECKOUT, "", "--help")).contains("Usage: kubectl quorate", "confirm-stopped");
        assertThat(quorate(CHECKOUT, "")).contains("Usage: kubectl quorate");
    }

    @Test
    void the_version_is_a_command_and_an_option() {
        assertThat(quorate(CHECKOUT, "/nonexistent", "version")).isNotBlank()
                .isEqualTo(quorate(CHECKOUT, "", "--version"));
    }

    @Test
    void kubectl_completes_commands_groups_and_nodes_and_speeds_up_status(Scene scene) {
        scene.active(Scene.STATEFUL_SET);
        scene.awaitRest();
        var admin = scene.plane().adminKubeconfig();
        var here = "--namespace=" + scene.namespace();

        assertThat(kubectl(CHECKOUT, admin.toString(), "__complete", "quorate", "s"))
                .startsWith("simulate\nstatus\n:4");
        assertThat(kubectl(CHECKOUT, admin.toString(), "__complete", "quorate", "explain", here, ""))
                .startsWith("db\n:4");
        assertThat(kubectl(CHECKOUT, admin.toString(), "__complete", "quorate", "move", here, "db", "--to", ""))
                .contains(scene.node(2).name());
        assertThat(quorate(CHECKOUT, admin.toString(), "status", here, "-o", "json"))
                .isEqualTo(Cli.run(admin, "status -o json " + here).out());
    }

    @Test
    void a_missing_kubeconfig_is_named() {
        assertThatExceptionOfType(CommandFailed.class)
                .isThrownBy(() -> quorate(CHECKOUT, "/nonexistent", "explain", "db"))
                .satisfies(e -> assertThat(e.stderr()).hasLineCount(1).startsWith("No cluster is configured"));
    }

    @Test
    @Sharded
    void the_kubeconfig_may_be_given_before_or_after_the_command(Scene scene) {
        var admin = "--kubeconfig=" + scene.plane().adminKubeconfig();
        var here = "--namespaces=" + scene.namespace();

        assertThat(quorate(CHECKOUT, "", admin, "check-uninstall", here)).contains("Quorate can be uninstalled");
        assertThat(quorate(CHECKOUT, "", "check-uninstall", here, admin)).contains("Quorate can be uninstalled");
        assertThatExceptionOfType(CommandFailed.class)
                .isThrownBy(() -> quorate(CHECKOUT, "", "check-uninstall", admin + ".missing"))
                .satisfies(e -> assertThat(e.stderr()).hasLineCount(1).contains(".missing: cannot read the file"));
    }

    @Test
    @Sharded
    void a_node_on_which_nothing_is_in_doubt_cannot_be_confirmed(Scene scene) {
        scene.active(Scene.STATEFUL_SET);
        scene.node(1).crash();
        scene.awaitReason("Stalled", "FenceNeeded");
        assertThatExceptionOfType(CommandFailed.class)
                .isThrownBy(() -> quorate(CHECKOUT, scene.plane().adminKubeconfig().toString(), "confirm-stopped",
                        "elsewhere"))
                .satisfies(e -> {
                    assertThat(e.exitCode()).isEqualTo(1);
                    assertThat(e.stderr().strip())
                            .startsWith(
                                    "No instance is in doubt on node elsewhere, so there is nothing to confirm. Instances are in doubt on: ")
                            .contains(scene.node(1).name());
                });
    }

    @Test
    @Sharded
    void a_context_that_the_kubeconfig_has_not_is_refused(Scene scene) {
        assertThatExceptionOfType(CommandFailed.class)
                .isThrownBy(() -> quorate(CHECKOUT, scene.plane().adminKubeconfig().toString(), "check-uninstall",
                        "--context", "nowhere"))
                .satisfies(e -> assertThat(e.stderr()).hasLineCount(1).startsWith(
                        "--context nowhere: the kubeconfig has no such context"));
    }

    @Test
    @Sharded
    void quorate_is_not_to_be_uninstalled_while_a_group_or_its_pod_is_left(Scene scene) {
        var admin = scene.plane().adminKubeconfig().toString();
        var here = "--namespaces=" + scene.namespace();
        assertThat(quorate(CHECKOUT, admin, "check-uninstall", here)).contains("Quorate can be uninstalled");
        scene.active(Scene.STATEFUL_SET);

        assertThatExceptionOfType(CommandFailed.class)
                .isThrownBy(() -> quorate(CHECKOUT, admin, "check-uninstall", here))
                .satisfies(e -> assertThat(e.stderr()).hasLineCount(1).contains(
                        "needed by resource groups " + scene.namespace() + "/db:", "delete the group"));

        scene.kubectl("delete", "rg", "db");
        assertThat(quorate(CHECKOUT, admin, "check-uninstall", here)).contains("Quorate can be uninstalled");
    }

    /** Its kubelet asks the agent again when the pod ends. */
    @Test
    @Sharded
    void quorate_is_not_to_be_uninstalled_while_a_pod_is_left_that_has_waited_for_an_agent(Scene scene) {
        try (var anybody = scene.plane().clientFor("breakglass")) {
            anybody.load(new ByteArrayInputStream(OLD.formatted(scene.namespace()).getBytes(StandardCharsets.UTF_8)))
                    .create();
        }

        assertThatExceptionOfType(CommandFailed.class)
                .isThrownBy(() -> quorate(CHECKOUT, scene.plane().adminKubeconfig().toString(), "check-uninstall",
                        "--namespaces=" + scene.namespace()))
                .satisfies(e -> assertThat(e.stderr()).hasLineCount(1).contains(
                        "needed by pods " + scene.namespace() + "/old:", "restart their workloads"));
    }

    @Test
    void an_installation_without_an_operator_is_told_from_one_that_works(Scene scene) {
        assertThatExceptionOfType(CommandFailed.class)
                .isThrownBy(() -> quorate(CHECKOUT, scene.plane().adminKubeconfig().toString(), "check-install",
                        "--operator-namespace", scene.namespace()))
                .satisfies(e -> assertThat(e.stderr()).hasLineCount(1).startsWith("No operator is the leader in"
                        + " namespace "
                        + scene.namespace() + ": the Lease quorate does not exist; check that the operator is running"
                        + " with kubectl get pods -n "));
    }

    @Test
    @Sharded
    void an_api_server_that_does_not_answer_is_named(@TempDir Path dir) throws IOException {
        var kubeconfig = Files.writeString(dir.resolve("config"), """
                {"current-context": "c", "contexts": [{"name": "c", "context": {"cluster": "c", "user": "u"}}],
                 "clusters": [{"name": "c", "cluster": {"server": "https://127.0.0.1:1"}}], "users": []}
                """);

        assertThatExceptionOfType(CommandFailed.class)
                .isThrownBy(() -> quorate(CHECKOUT, kubeconfig.toString(), "confirm-stopped", "elsewhere"))
                .satisfies(e -> assertThat(e.stderr()).hasLineCount(1).startsWith("Cannot reach the API server ("));
    }

    @Test
    void a_checkout_that_is_not_built_says_how_to_build_it(@TempDir Path dir) throws IOException {
        for (var file : List.of("bin/kubectl-quorate", "build/jdk")) {
            Files.createDirectories(dir.resolve(file).getParent());
            Files.copy(CHECKOUT.resolve(file), dir.resolve(file));
        }

        assertThatExceptionOfType(CommandFailed.class).isThrownBy(() -> quorate(dir, "", "--help"))
                .satisfies(e -> assertThat(e.stderr()).hasLineCount(1).startsWith(
                        "kubectl quorate: the plugin is not built; run mvn -DskipTests -pl cli -am package in " + dir));
    }

    private static String quorate(Path checkout, String kubeconfig, String... arguments) {
        return kubectl(checkout, kubeconfig,
                Stream.concat(Stream.of("quorate"), Stream.of(arguments)).toArray(String[]::new));
    }

    private static String kubectl(Path checkout, String kubeconfig, String... arguments) {
        var kubectl = Binaries.ready(System.out::println).kubectl();
        return Command.run(Stream.concat(Stream.of(kubectl.toString()), Stream.of(arguments)).toList(),
                Map.of("PATH", checkout.resolve("bin") + ":" + kubectl.getParent() + ":" + System.getenv("PATH"),
                        "JAVA_HOME",
                        System.getProperty("java.home"), "KUBECONFIG", kubeconfig));
    }
}
