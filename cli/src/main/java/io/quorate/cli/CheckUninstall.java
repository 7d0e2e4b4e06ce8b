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
import picocli.CommandLine.Option;

/** Whether anything would wait for ever for an operator that is gone; the chart asks before it is uninstalled. */
@Command(name = "check-uninstall", mixinStandardHelpOptions = true, description = {
        "Check that Quorate can be uninstalled: no resource group is left, and no pod depends on Quorate.",
        "Without the operator, such pods can neither start nor finish terminating."})
final class CheckUninstall extends Subcommand implements Callable<Integer> {

    /** Of each kind, as many are named. */
    private static final int NAMED = 10;

    @Option(names = "--namespaces", split = ",", paramLabel = "NAME", description = "Comma-separated namespaces to check. Default: all namespaces")
    private List<String> namespaces = List.of();

    @Override
    public Integer call() {
        try (var client = parent.client()) {
            var groups = found(client, ResourceGroup.class, "").toList();
            // Whatever is held, or waits, carries the label; all pods of a cluster may be too many to be read.
            var labelled = found(client, Pod.class, Names.GROUP_LABEL).toList();
            var pods = Lists.filter(labelled, CheckUninstall::needs);
            var agents = Lists.filter(labelled, AgentCsiDriver::hasAgentVolume);
            if (groups.isEmpty() && pods.isEmpty() && !agents.isEmpty()) {
                throw new IllegalStateException("Quorate is still needed by pods " + names(agents)
                        + ": they mount the agent's CSI volume, which the kubelet cannot unmount without the agent."
                        + " Remove the label " + Names.GROUP_LABEL + " from their pod templates, and restart their"
                        + " workloads");
            }
            if (groups.isEmpty() && pods.isEmpty()) {
                spec.commandLine().getOut().println("Quorate can be uninstalled: no group or pod at "
                        + client.getMasterUrl() + " needs it");
                return 0;
            }
            throw new IllegalStateException("Quorate is still needed by "
                    + (groups.isEmpty() ? "pods " + names(pods) : "resource groups " + names(groups))
                    + ": without the operator, the pods can neither start nor finish terminating. First remove the"
                    + " label " + Names.GROUP_LABEL
                    + " from the pod template, delete the group, wait for the deletion to finish, and delete the pods"
                    + " that still have the scheduling gate");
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
