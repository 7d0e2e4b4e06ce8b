package io.quorate.e2e.advice;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.quorate.api.v1alpha1.AdviceStatus;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.api.v1alpha1.ResourceGroupStatus;
import io.quorate.core.reason.Reason;
import io.quorate.e2e.fixture.Cli;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.process.Command;
import java.util.List;
import java.util.Map;

/** An engineer who is paged for the stalled group {@code db}, and types the commands of its advice into a shell. */
record OnCall(Scene scene, AdviceStatus advice) {

    private static final String PLUGIN = "kubectl quorate ";

    /** Waits for the stall, and checks that {@code explain} shows the first advice of the status. */
    static OnCall paged(Scene scene, Reason reason) {
        scene.until("the group is stalled with " + reason, _ -> status(scene).conditions().stream()
                .anyMatch(c -> c.getType().equals("Stalled") && reason.matches(c.getReason())));
        var first = status(scene).advice().getFirst();
        assertThat(scene.plugin("explain db").out()).contains(first.command());
        return new OnCall(scene, first);
    }

    /** Reads only the status, because the spec may be from a later version. */
    private static ResourceGroupStatus status(Scene scene) {
        var group = scene.client()
                .genericKubernetesResources(ResourceDefinitionContext.fromResourceType(ResourceGroup.class))
                .inNamespace(scene.namespace()).withName("db").get();
        return scene.client().getKubernetesSerialization().convertValue(group.get("status"), ResourceGroupStatus.class);
    }

    OnCall isTold(String... words) {
        assertThat(advice.text()).contains(words);
        return this;
    }

    /** Runs the command, and returns its output. */
    String run() { return run(advice.command(), "false"); }

    /** Runs the command, with a sed script as the editor. */
    void edit(String script) {
        assertThat(advice.command()).contains(" edit ");
        run(advice.command(), "sed -i '" + script + "'");
    }

    String run(String command, String editor) {
        var plane = scene.plane();
        if (command.startsWith(PLUGIN)) {
            var result = Cli.run(plane.adminKubeconfig(), command.substring(PLUGIN.length()));
            return result.out() + result.err();
        }
        return Command.run(List.of("sh", "-c", command),
                Map.of("PATH", plane.binaries().kubectl().getParent() + ":" + System.getenv("PATH"), "KUBECONFIG",
                        plane.adminKubeconfig().toString(), "HOME", plane.dir().toString(), "KUBE_EDITOR", editor));
    }
}
