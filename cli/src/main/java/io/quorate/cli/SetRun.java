package io.quorate.cli;

import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.api.v1alpha1.RunPolicy;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Changes {@code spec.run} of a group. */
abstract sealed class SetRun extends Subcommand.ForGroups implements Runnable {

    @Parameters(paramLabel = "GROUP", description = "The name of the group.")
    private String name;

    @Command(name = "pause", mixinStandardHelpOptions = true, description = "Let a group's pods run on, but start, stop and move nothing, even if a node fails.")
    static final class Pause extends SetRun {
        @Override
        public void run() {
            set(RunPolicy.Paused, "Its pods keep running, but it does not restart or fail over until you resume it.");
        }
    }

    @Command(name = "resume", mixinStandardHelpOptions = true, description = "Let a paused or stopped group run and fail over again.")
    static final class Resume extends SetRun {
        @Override
        public void run() { set(RunPolicy.Always, "It runs and fails over again."); }
    }

    final void set(RunPolicy run, String effect) {
        var terminal = parent.terminal();
        try (var client = parent.client()) {
            var group = namespaces.scope().group(client, name);
            if (group.getSpec() != null && group.getSpec().run() == run) {
                terminal.println("spec.run of " + name + " is already " + run + ".");
                return;
            }
            client.resources(ResourceGroup.class).inNamespace(group.getMetadata().getNamespace()).withName(name)
                    .patch(new PatchContext.Builder().withPatchType(PatchType.JSON_MERGE)
                            .withFieldManager("kubectl-quorate").build(), "{\"spec\":{\"run\":\"" + run + "\"}}");
            terminal.println("spec.run of " + name + " is now " + run + ". " + effect);
            manager(group.getMetadata()).ifPresent(tool -> terminal
                    .warn(tool + " manages this group and may undo the change. Set spec.run in its source too."));
            operator.lease().read(client).warnings().forEach(terminal::warn);
        }
    }

    /** Recognizes deployment tools by their labels, annotations and field managers. Flux and Argo CD can also install Helm charts. */
    static Optional<String> manager(ObjectMeta meta) {
        var marks = Stream
                .of(meta.getLabels().keySet(), meta.getAnnotations().keySet(),
                        meta.getManagedFields().stream().map(ManagedFieldsEntry::getManager).toList())
                .flatMap(Collection::stream).filter(Objects::nonNull).toList();
        return Stream
                .of(Map.entry("fluxcd.io/", "Flux"), Map.entry("argocd", "Argo CD"), Map.entry("meta.helm.sh/", "Helm"))
                .filter(tool -> marks.stream().anyMatch(mark -> mark.contains(tool.getKey()))).map(Map.Entry::getValue)
                .findFirst();
    }
}
