package io.quorate.cli.access;

import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.FilterWatchListDeletable;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.quorate.api.v1alpha1.ResourceGroup;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The namespaces that a command is about.
 *
 * @param given empty for the namespace of the kubeconfig's context
 */
public record Namespaces(Optional<String> given, boolean all) {

    /** Returns whether the text can be the name of a Kubernetes object. Names become part of API paths. */
    public static boolean isName(String text) {
        return text.matches("[a-z0-9][-.a-z0-9]{0,252}");
    }

    public String namespace(KubernetesClient client) {
        return given.or(() -> Optional.ofNullable(client.getNamespace())).orElse("default");
    }

    public FilterWatchListDeletable<ResourceGroup, KubernetesResourceList<ResourceGroup>, Resource<ResourceGroup>> groups(
            KubernetesClient client) {
        var groups = client.resources(ResourceGroup.class);
        return all ? groups.inAnyNamespace() : groups.inNamespace(namespace(client));
    }

    /** Returns the group of this name, or fails with the names that the user may have meant. */
    public ResourceGroup group(KubernetesClient client, String name) {
        var direct = all || !isName(name)
                ? null
                : client.resources(ResourceGroup.class).inNamespace(namespace(client)).withName(name).get();
        if (direct != null) {
            return direct;
        }
        var candidates = groups(client).list().getItems();
        var found = candidates.stream().filter(group -> group.getMetadata().getName().equals(name)).toList();
        if (found.size() == 1) {
            return found.getFirst();
        }
        var elsewhere = (found.isEmpty() ? inAllNamespaces(client) : found).stream().map(ResourceGroup::getMetadata)
                .filter(meta -> meta.getName().equals(name))
                .map(meta -> "-n " + meta.getNamespace()).limit(3).collect(Collectors.joining(" or "));
        var nearest = Spelling.suggest(name, candidates.stream().map(group -> group.getMetadata().getName()).toList());
        throw new IllegalArgumentException((found.isEmpty()
                ? "There is no group " + name + (all ? "." : " in namespace " + namespace(client) + ".")
                : "Several namespaces have a group " + name + ".")
                + (!elsewhere.isEmpty()
                        ? " Use " + elsewhere + "."
                        : nearest.isEmpty() ? " List the groups with kubectl quorate status -A." : nearest));
    }

    private static List<ResourceGroup> inAllNamespaces(KubernetesClient client) {
        try {
            return client.resources(ResourceGroup.class).inAnyNamespace().list().getItems();
        } catch (KubernetesClientException _) {
            return List.of();
        }
    }
}
