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

/** Applies this version's CRDs. Helm does not upgrade CRDs, so the chart runs this command before it upgrades the operator. */
@Command(name = "apply-crds", mixinStandardHelpOptions = true, description = {
        "Upgrade Quorate's CRDs to this version. A CRD that is newer in the cluster is left unchanged.",
        "helm upgrade runs this command automatically."})
final class ApplyCrds extends Subcommand implements Callable<Integer> {

    private static final String FIELD_MANAGER = "quorate-apply-crds";
    /** The maximum number of schema entries that a message lists. */
    private static final int MAX_LISTED = 5;

    /** A CRD of this version, and the schema entries that only the cluster's copy has. If there are any, that copy is newer. */
    private record Comparison(CustomResourceDefinition bundled, List<String> newerEntries) {}

    @Override
    public Integer call() throws IOException {
        try (var client = parent.client()) {
            // Compare all CRDs before applying any, so that an incompatible one leaves the cluster unchanged.
            var comparisons = Stream.of(load(ResourceGroup.class), load(Relocation.class), load(NodeFence.class),
                    load(FencingMethod.class)).map(bundled -> compare(client, bundled)).toList();
            comparisons.forEach(c -> print(c.bundled().getMetadata().getName() + ": " + apply(client, c)));
        }
        return 0;
    }

    private static Comparison compare(KubernetesClient client, CustomResourceDefinition bundled) {
        var name = bundled.getMetadata().getName();
        var installed = client.apiextensions().v1().customResourceDefinitions().withName(name).get();
        if (installed == null) {
            return new Comparison(bundled, List.of());
        }
        var extra = Schema.of(installed).missingFrom(Schema.of(bundled));
        var missing = Schema.of(bundled).missingFrom(Schema.of(installed));
        if (!extra.isEmpty() && !missing.isEmpty()) {
            throw new IllegalStateException("The CRD " + name + " in the cluster is neither older nor newer than this"
                    + " version: it has " + summarize(extra) + ", and lacks " + summarize(missing)
                    + ". Nothing was changed. Replacing it would drop the values of the fields that this version"
                    + " lacks; if that is acceptable, run kubectl apply --server-side"
                    + " --force-conflicts -f charts/quorate/crds, and try again");
        }
        return new Comparison(bundled, extra);
    }

    private static String apply(KubernetesClient client, Comparison comparison) {
        if (!comparison.newerEntries().isEmpty()) {
            return "unchanged, because the cluster's CRD is newer and has " + summarize(comparison.newerEntries());
        }
        client.resource(comparison.bundled()).fieldManager(FIELD_MANAGER).forceConflicts().serverSideApply();
        return "applied";
    }

    private void print(String line) { spec.commandLine().getOut().println(line); }

    private static String summarize(List<String> entries) {
        return String.join(", ", entries.stream().limit(MAX_LISTED).toList())
                + (entries.size() > MAX_LISTED ? " and " + (entries.size() - MAX_LISTED) + " more" : "");
    }

    private static CustomResourceDefinition load(Class<? extends CustomResource<?, ?>> kind) throws IOException {
        var name = "/META-INF/quorate/" + CustomResource.getCRDName(kind) + ".yaml";
        try (var yaml = Objects.requireNonNull(kind.getResourceAsStream(name), name)) {
            return Serialization.unmarshal(yaml, CustomResourceDefinition.class);
        }
    }
}
