package io.quorate.cli;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.Relocation;
import io.quorate.api.v1alpha1.ResourceGroup;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** This version's CRDs in the cluster, before the operator that needs them; the chart asks for it at an upgrade. */
@Command(name = "apply-crds", mixinStandardHelpOptions = true, description = {
        "Bring Quorate's CRDs to this version. Where the cluster has newer ones, they stay.",
        "helm upgrade does it by itself."})
final class ApplyCrds implements Callable<Integer> {

    private static final String MANAGER = "quorate-apply-crds";
    /** Of what would be lost, as much is named. */
    private static final int NAMED = 5;

    @Spec
    private CommandSpec spec;

    @ParentCommand
    private CommandLine line;

    /** One of ours, and whether the cluster has a newer one. */
    private record Found(CustomResourceDefinition ours, List<String> newer) {}

    @Override
    public Integer call() throws IOException {
        try (var client = line.client()) {
            // All are looked at before the first is changed.
            var found = Stream.of(own(ResourceGroup.class), own(Relocation.class), own(NodeFence.class),
                    own(FencingMethod.class)).map(ours -> compared(client, ours)).toList();
            found.forEach(f -> say(f.ours().getMetadata().getName() + ": " + put(client, f)));
        }
        return 0;
    }

    private static Found compared(KubernetesClient client, CustomResourceDefinition ours) {
        var name = ours.getMetadata().getName();
        var there = client.apiextensions().v1().customResourceDefinitions().withName(name).get();
        if (there == null) {
            return new Found(ours, List.of());
        }
        var more = Schema.of(there).beyond(Schema.of(ours));
        var less = Schema.of(ours).beyond(Schema.of(there));
        if (!more.isEmpty() && !less.isEmpty()) {
            throw new IllegalStateException("the CRD " + name + " is of no version before or after this one: it has "
                    + names(more) + ", and lacks " + names(less)
                    + ". Nothing was changed. What objects say in fields that"
                    + " this version does not have would be lost; if that may be, run kubectl apply --server-side"
                    + " --force-conflicts -f charts/quorate/crds, and try again");
        }
        return new Found(ours, more);
    }

    private static String put(KubernetesClient client, Found found) {
        if (!found.newer().isEmpty()) {
            return "stays, it is newer and has " + names(found.newer());
        }
        client.resource(found.ours()).fieldManager(MANAGER).forceConflicts().serverSideApply();
        return "applied";
    }

    private void say(String what) { spec.commandLine().getOut().println(what); }

    private static String names(List<String> words) {
        return String.join(", ", words.stream().limit(NAMED).toList())
                + (words.size() > NAMED ? " and " + (words.size() - NAMED) + " more" : "");
    }

    private static CustomResourceDefinition own(Class<? extends CustomResource<?, ?>> kind) throws IOException {
        var name = "/META-INF/quorate/" + CustomResource.getCRDName(kind) + ".yaml";
        try (var yaml = Objects.requireNonNull(kind.getResourceAsStream(name), name)) {
            return Serialization.unmarshal(yaml, CustomResourceDefinition.class);
        }
    }
}
