package io.quorate.port.client;

import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/** Sends JSON Patches. The client's own way reads each object first, which the patch itself tests already. */
final class JsonPatches {

    private static final String TYPE = "application/json-patch+json";

    private final KubernetesClient client;

    JsonPatches(KubernetesClient client) {
        this.client = client;
    }

    /**
     * Returns the object as it is now.
     *
     * @param path of the object, below the API server's address
     * @throws KubernetesClientException as the client's own calls do
     */
    <T> T send(String path, String patch, Class<T> kind) {
        var http = client.getHttpClient();
        var request = http.newHttpRequestBuilder().uri(client.getMasterUrl() + path).patch(TYPE, patch)
                .timeout(client.getConfiguration().getRequestTimeout(), TimeUnit.MILLISECONDS).build();
        try {
            var answer = http.sendAsync(request, String.class).get();
            if (!answer.isSuccessful()) {
                throw new KubernetesClientException(status(answer));
            }
            return client.getKubernetesSerialization().unmarshal(answer.body(), kind);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw KubernetesClientException.launderThrowable(e);
        } catch (ExecutionException e) {
            throw KubernetesClientException.launderThrowable(e.getCause());
        }
    }

    /** A proxy on the way may say no in other words than the API server. */
    private Status status(HttpResponse<String> answer) {
        try {
            var status = client.getKubernetesSerialization().unmarshal(answer.body(), Status.class);
            if (status != null && status.getMessage() != null) {
                return new StatusBuilder(status).withCode(answer.code()).build();
            }
        } catch (IllegalArgumentException | KubernetesClientException _) {
            // It is told as it came.
        }
        return new StatusBuilder().withCode(answer.code()).withMessage(answer.code() + ": " + answer.body()).build();
    }
}
