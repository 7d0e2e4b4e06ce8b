package io.quorate.cli;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.core.record.Lists;
import io.quorate.port.objects.AgentCsiDriver;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Whether anything would wait for ever for an operator that is gone; the chart asks before it is uninstalled. */
@Command(name = "check-uninstall", mixinStandardHelpOptions = true, description = {
        "Say whether Quorate can be uninstalled: no group, and no pod held by one, is left.",
        "Without the operator their pods could neither start nor come to an end."})
final class CheckUninstall implements Callable<Integer> {

    /** Of each kind, as many are named. */
    private static final int NAMED = 10;

    @Spec
    private CommandSpec spec;

    @ParentCommand
    private CommandLine line;

    @Option(names = "--namespaces", split = ",", paramLabel = "NAME", description = "Where to look, separated by commas. Default: everywhere")
    private List<String> namespaces = List.of();

    @Override
    public Integer call() {
        try (var client = line.client()) {
            var groups = found(client, ResourceGroup.class, "").toList();
            // Whatever is held, or waits, carries the label; all pods of a cluster may be too many to be read.
            var labelled = found(client, Pod.class, Names.GROUP_LABEL).toList();
            var pods = Lists.filter(labelled, CheckUninstall::needs);
            var agents = Lists.filter(labelled, AgentCsiDriver::hasAgentVolume);
            if (groups.isEmpty() && pods.isEmpty() && !agents.isEmpty()) {
                throw new IllegalStateException("Quorate is still needed by pods " + names(agents)
                        + ": they have waited for the agents of their nodes, and no kubelet can remove them without those."
                        + " Restart their workloads, whose pod templates must not have the label " + Names.GROUP_LABEL
                        + " any more");
            }
            if (groups.isEmpty() && pods.isEmpty()) {
                spec.commandLine().getOut().println("nothing is left at " + client.getMasterUrl()
                        + " that needs Quorate");
                return 0;
            }
            throw new IllegalStateException("Quorate is still needed by "
                    + (groups.isEmpty() ? "pods " + names(pods) : "resource groups " + names(groups))
                    + ": without it their pods could neither start nor come to an end. Take them out of Quorate first:"
                    + " take the label " + Names.GROUP_LABEL
                    + " out of the pod template, delete the group, wait until it is gone, and delete the pods that still"
                    + " wait at the gate");
        }
    }

    /** Whether nobody else would let it start, or go. */
    private static boolean needs(Pod pod) {
        return pod.getMetadata().getFinalizers().contains(Names.STOP_PROOF)
                || pod.getSpec().getSchedulingGates().stream().anyMatch(g -> g.getName().equals(Names.GATE));
    }

    private <T extends HasMetadata> Stream<T> found(KubernetesClient client, Class<T> kind, String selector) {
        var all = client.resources(kind);
        var which = new ListOptionsBuilder().withLabelSelector(selector).build();
        return namespaces.isEmpty()
                ? all.inAnyNamespace().list(which).getItems().stream()
                : namespaces.stream().flatMap(n -> all.inNamespace(n).list(which).getItems().stream());
    }

    private static String names(List<? extends HasMetadata> objects) {
        var names = String.join(", ", objects.stream().limit(NAMED)
                .map(o -> o.getMetadata().getNamespace() + "/" + o.getMetadata().getName()).toList());
        return objects.size() > NAMED ? names + " and " + (objects.size() - NAMED) + " more" : names;
    }
}
