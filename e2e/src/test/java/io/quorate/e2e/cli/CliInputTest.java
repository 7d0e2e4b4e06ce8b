package io.quorate.e2e.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.e2e.fixture.Cli;
import io.quorate.e2e.fixture.Cli.Result;
import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.process.ChildProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The commands with few permissions, with wrong input, and while the status is stale. */
@OnCluster
class CliInputTest {

    @Test
    void the_role_view_is_enough_to_look_but_not_to_change_or_simulate(Scene scene) {
        scene.active(Scene.STATEFUL_SET);
        scene.kubectl("create", "serviceaccount", "viewer");
        scene.kubectl("create", "rolebinding", "viewer", "--clusterrole=view", "--serviceaccount=$0:viewer");
        var viewer = scene.plane().serviceAccountKubeconfig(scene.namespace(), "viewer");
        var here = " -n " + scene.namespace();
        scene.until("the role is in effect", _ -> Cli.run(viewer, "status" + here).exitCode() == 0);

        assertThat(List.of("status", "status db -o yaml", "status -o wide --node " + scene.node(2).name(), "explain db",
                "explain pod/db-0", "history db -o json"))
                .allSatisfy(command -> assertThat(Cli.run(viewer, command + here)).returns(0, Result::exitCode)
                        .returns("", Result::err)
                        .extracting(Result::out).asString().contains(scene.node(1).name()));
        refused(viewer, "status -A", 1, "cannot list resource \"resourcegroups\"", "select another namespace with -n");
        refused(viewer, "pause db" + here, 1, "cannot patch resource", "ask an administrator");
        refused(viewer, "simulate --each-node", 1, "list nodes in the whole cluster", "quorate-simulator");
        assertThat(Cli.run(viewer, "move db --away" + here)).returns(1, Result::exitCode).extracting(Result::err)
                .asString().hasLineCount(1).contains("quorate-relocator");
    }

    @Test
    void wrong_names_and_impossible_moves_get_one_line_with_a_remedy(Scene scene) {
        scene.active(Scene.STATEFUL_SET);
        var admin = scene.plane().adminKubeconfig();
        var here = " -n " + scene.namespace();

        for (var command : List.of("status", "explain", "history", "pause", "resume", "move --away")) {
            refused(admin, command + " bd" + here, 1,
                    "There is no group bd in namespace " + scene.namespace() + ". Did you mean db?");
        }
        refused(admin, "explain db", 1, "There is no group db in namespace default. Use -n ");
        refused(admin, "explain pod/db-1" + here, 1, "Did you mean db-0?");
        refused(admin, "status --node " + scene.node(2).name() + "x" + here, 1,
                "Did you mean " + scene.node(2).name() + "?");
        refused(admin, "move db --to " + scene.node(3).name() + "x" + here, 1, "the owners of db are",
                "Did you mean " + scene.node(3).name() + "?");
        refused(admin, "simulate --lose " + scene.node(3).name() + "xx", 1, "there is no such node",
                scene.node(3).name());
        refused(admin, "simulate --each rack", 1, "no node has the label rack");
        refused(admin, "dashboard --output /nonexistent/page.html" + here, 1, "cannot write the file");

        scene.kubectl("cordon", "$2", "$3");
        scene.awaitReason("ReadyToFailOver", "NoSuccessor");
        refused(admin, "move db --away" + here, 1, "no other owner can take over", "is cordoned");
        refused(admin, "move db --to " + scene.node(2).name() + here, 1, "the node cannot take over", "is cordoned");
        assertThat(Cli.run(admin, "move db --to " + scene.node(1).name() + here).out()).contains("is already on");
        refused(admin, "move db --away" + here, 1, "is still in effect", "--cancel");
    }

    @Test
    void a_stale_status_and_an_operator_of_another_version_are_pointed_out(Scene scene) {
        scene.active(Scene.STATEFUL_SET).close();
        scene.create("""
                apiVersion: coordination.k8s.io/v1
                kind: Lease
                metadata: {name: quorate}
                spec: {holderIdentity: quorate-7d9_1f, renewTime: "2026-01-01T00:00:00.000000Z"}
                """);
        scene.kubectl("patch", "rg", "db", "--type=merge", "-p", "{\"spec\":{\"priority\":5}}");
        var admin = scene.plane().adminKubeconfig();
        var here = " -n " + scene.namespace() + " --operator-namespace " + scene.namespace();

        var status = Cli.run(admin, "status" + here);
        assertThat(status.out()).contains("Active (stale)");
        assertThat(status.err()).contains("has not renewed its Lease since 2026-01-01T00:00:00Z",
                "The operator has version 0.1.0");
        assertThat(Cli.run(admin, "explain db" + here).err()).contains("has not reconciled the current spec of db");
        refused(admin, "simulate --each-node" + here, 1, "another version",
                "Install the plugin of the operator's version");
    }

    @Test
    @Sharded
    void a_watch_in_a_pipe_appends_the_rows_that_change(Scene scene) {
        scene.active(Scene.STATEFUL_SET);
        var log = scene.plane().log("watch-" + scene.namespace());
        var watch = ChildProcess.start("watch", Cli.command("status", "-w", "-n", scene.namespace()),
                Map.of("KUBECONFIG", scene.plane().adminKubeconfig().toString()), log);
        try {
            Shop.until(() -> Files.readString(log).contains("*" + scene.node(1).name()));
            assertThat(Cli.run(scene.plane().adminKubeconfig(), "move db --away -n " + scene.namespace()).exitCode())
                    .isZero();
            Shop.until(() -> Files.readString(log).contains("*" + scene.node(2).name()));
            scene.kubectl("delete", "rg", "db");
            Shop.until(() -> Files.readString(log).contains("/db  Deleted"));

            assertThat(log).content().containsOnlyOnce("OWNERS").doesNotContain("\033");
        } finally {
            watch.kill();
        }
    }

    static void refused(Path kubeconfig, String command, int exitCode, String... texts) {
        var result = Cli.run(kubeconfig, command);
        assertThat(result.err().replaceAll("(?m)^Reading \\w+: .*\\n", "")).as(command).hasLineCount(1).contains(texts);
        assertThat(result).as(command).returns(exitCode, Result::exitCode).returns("", Result::out);
    }

    @Test
    void simulate_sees_what_admission_adds_and_what_other_objects_prevent(Scene scene) {
        scene.create("""
                apiVersion: v1
                kind: LimitRange
                metadata: {name: defaults}
                spec: {limits: [{type: Container, defaultRequest: {cpu: 3}}]}
                """, Scene.GROUP + "  fencing: {evidence: [Unfenced]}\n");
        scene.fill(2, "6");
        scene.until("the LimitRange applies",
                s -> s.kubectl("run", "probe", "--image=none", "--dry-run=server", "-o", "yaml").contains("cpu"));
        scene.create(Scene.STATEFUL_SET);
        scene.operator();
        scene.awaitActive(1);
        scene.awaitReason("ReadyToFailOver", "SuccessorReady");
        var admin = scene.plane().adminKubeconfig();
        var first = " " + scene.node(1).name() + " --operator-namespace " + scene.namespace();

        scene.until("the move is predicted",
                s -> Cli.run(admin, "simulate --lose" + first).out().contains("moves to " + s.node(3).name()));
        assertThat(Cli.run(admin, "simulate --lose " + scene.node(1).name()).out()).contains("unknown",
                "--operator-namespace");
        scene.kubectl("create", "poddisruptionbudget", "db", "--selector=app=db", "--min-available=1");
        assertThat(Cli.run(admin, "simulate --drain" + first)).returns(1, Result::exitCode).extracting(Result::out)
                .asString().contains("PodDisruptionBudget db");
        scene.free(2);
    }
}
