package io.quorate.cli.access;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceClass;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.port.client.KubernetesApi;
import io.quorate.port.objects.ObjectTrimmer;
import io.quorate.port.snapshot.ObjectSource;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Lists whole kinds for a simulation, page by page, and keeps only the fields that the operator keeps. */
record ListedObjects(KubernetesClient client, Consumer<String> progress) implements ObjectSource {

    private static final long PAGE_SIZE = 500;

    @Override
    public <T extends HasMetadata> List<T> list(Class<T> kind) {
        var objects = new ArrayList<T>();
        var options = new ListOptionsBuilder().withLimit(PAGE_SIZE)
                .withLabelSelector(kind == ConfigMap.class ? Names.RECORD_LABEL : null).build();
        try {
            do {
                var page = client.resources(kind).inAnyNamespace().list(options);
                page.getItems().stream()
                        .filter(object -> !(object instanceof CustomResource<?, ?> own) || own.getSpec() != null
                                || object instanceof ResourceGroup)
                        .map(ObjectTrimmer::trim).forEach(objects::add);
                options.setContinue(page.getMetadata().getContinue());
                progress.accept("Reading " + HasMetadata.getPlural(kind) + ": " + objects.size());
            } while (options.getContinue() != null && !options.getContinue().isEmpty());
        } catch (KubernetesClientException e) {
            if (kind == DeviceClass.class && e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                return List.of();
            }
            throw e.getCode() == HttpURLConnection.HTTP_FORBIDDEN
                    ? new IllegalStateException("A simulation has to list " + HasMetadata.getPlural(kind)
                            + " in the whole cluster, which you may not do; ask an administrator for the ClusterRole quorate-simulator",
                            e)
                    : e;
        }
        return objects;
    }

    @Override
    public Optional<GenericKubernetesResource> object(String apiVersion, String kind, String namespace, String name) {
        return new KubernetesApi(client, namespace).object(apiVersion, kind, namespace, name);
    }
}
