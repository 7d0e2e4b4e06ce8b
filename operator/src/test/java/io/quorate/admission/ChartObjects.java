package io.quorate.admission;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.storage.CSIDriver;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.quorate.fixture.Manifests;
import io.quorate.port.AdmissionApi;
import io.quorate.port.ApiException;
import io.quorate.port.SecretApi;
import java.net.HttpURLConnection;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** A fake API server with the chart's Secret and webhook configuration. It rejects stale updates with a conflict. */
final class ChartObjects implements AdmissionApi, SecretApi {

    private final Map<Class<?>, HasMetadata> objects = new HashMap<>();

    /** @param client the webhook's {@code clientConfig}, as YAML */
    ChartObjects(String client) {
        put(Manifests.read("{kind: Secret, metadata: {name: quorate-webhook, resourceVersion: '1'}}", Secret.class));
        put(Manifests.read("{kind: MutatingWebhookConfiguration, metadata: {name: quorate-gate, resourceVersion: '1'},"
                + " webhooks: [{name: gate.quorate.io, clientConfig: " + client + "}]}",
                MutatingWebhookConfiguration.class));
    }

    void put(HasMetadata object) { objects.put(object.getClass(), object); }

    void remove(Class<?> kind) { objects.remove(kind); }

    /** Returns the CA bundle of the webhook configuration, as PEM. */
    byte[] caBundle() {
        return Base64.getDecoder().decode(
                webhook("quorate-gate").orElseThrow().getWebhooks().getFirst().getClientConfig().getCaBundle());
    }

    @Override
    public Optional<MutatingWebhookConfiguration> webhook(String name) {
        return find(MutatingWebhookConfiguration.class, name);
    }

    @Override
    public void update(MutatingWebhookConfiguration webhook) { replace(webhook); }

    @Override
    public Optional<Secret> secret(String name) { return find(Secret.class, name); }

    @Override
    public void update(Secret secret) { replace(secret); }

    private <T extends HasMetadata> Optional<T> find(Class<T> kind, String name) {
        return Optional.ofNullable(objects.get(kind)).map(kind::cast)
                .filter(o -> o.getMetadata().getName().equals(name)).map(Serialization::clone);
    }

    private void replace(HasMetadata object) {
        var version = objects.get(object.getClass()).getMetadata().getResourceVersion();
        if (!version.equals(object.getMetadata().getResourceVersion())) {
            throw new ApiException(HttpURLConnection.HTTP_CONFLICT, false, "the object has been modified", null);
        }
        var next = Serialization.clone(object);
        next.getMetadata().setResourceVersion(String.valueOf(Integer.parseInt(version) + 1));
        put(next);
    }

    @Override
    public Optional<CSIDriver> csiDriver(String name) { return Optional.empty(); }

    @Override
    public void annotateCsiDriver(String name, String annotation, String value) {
        throw new UnsupportedOperationException("no node here has an agent");
    }
}
