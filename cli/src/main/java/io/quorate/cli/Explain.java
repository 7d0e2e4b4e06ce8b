package io.quorate.cli;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.cli.access.Namespaces;
import io.quorate.cli.access.Spelling;
import io.quorate.cli.model.GroupView;
import io.quorate.cli.text.ExplainText;
import io.quorate.observe.workload.PodReading;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Collects what the status says about one group, and ends with what would help. */
@Command(name = "explain", mixinStandardHelpOptions = true, description = "Explain why a group is where it is, what it waits for, and what would help.")
final class Explain extends Subcommand.ForGroups implements Runnable {

    @Mixin
    private OutputOption output;

    @Parameters(paramLabel = "GROUP", description = "The name of the group, or pod/NAME for one of its pods.")
    private String name;

    @Override
    public void run() {
        var terminal = parent.terminal();
        try (var client = parent.client()) {
            var pod = Stream.of("pod/", "pods/", "po/").filter(name::startsWith).findFirst()
                    .map(prefix -> pod(client, name.substring(prefix.length())));
            var object = pod.map(own -> groupOf(client, own)).orElseGet(() -> namespaces.scope().group(client, name));
            var group = GroupView.of(object);
            output.print(terminal, group, () -> {
                var text = new ExplainText(terminal);
                pod.ifPresent(own -> text.printPod(own, group));
                text.print(group, Move.relocations(client, group));
            });
            object.condition(Names.DRAIN_PROTECTED).filter(c -> c.getStatus().equals("False"))
                    .ifPresent(c -> terminal.warn(c.getMessage()));
            parent.warnIfStale(group, operator.lease().read(client));
        }
    }

    private Pod pod(KubernetesClient client, String podName) {
        var scope = namespaces.scope();
        var pods = scope.all() ? client.pods().inAnyNamespace() : client.pods().inNamespace(scope.namespace(client));
        var found = pods.withField("metadata.name", podName).list().getItems();
        if (found.size() > 1) {
            throw new IllegalArgumentException("Several namespaces have a pod " + podName + ". Select one with -n.");
        }
        return found.stream().findFirst()
                .orElseThrow(() -> new IllegalArgumentException("There is no pod " + podName
                        + (scope.all() ? "." : " in namespace " + scope.namespace(client) + ".")
                        + Spelling.suggest(podName, pods.withLabel(Names.GROUP_LABEL).list().getItems().stream()
                                .map(own -> own.getMetadata().getName()).toList())));
    }

    private static ResourceGroup groupOf(KubernetesClient client, Pod pod) {
        var meta = pod.getMetadata();
        var group = PodReading.group(pod).orElseThrow(
                () -> new IllegalArgumentException("Pod " + meta.getName() + " belongs to no group: it has no label "
                        + Names.GROUP_LABEL + ". Add the label to its pod template."));
        try {
            return new Namespaces(Optional.of(meta.getNamespace()), false).group(client, group);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("Pod " + meta.getName() + " has the label " + Names.GROUP_LABEL + "="
                    + group + ", and does not start without that group. " + e.getMessage(), e);
        }
    }
}
