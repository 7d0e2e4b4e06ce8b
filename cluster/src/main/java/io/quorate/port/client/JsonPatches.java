package io.quorate.port.client;

import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Sends a JSON Patch in a single request. The fabric8 client would read the object first, which the patch's {@code test}
 * operations make unnecessary.
 */
final class JsonPatches {

    private static final String CONTENT_TYPE = "application/json-patch+json";

    private final KubernetesClient client;

    JsonPatches(KubernetesClient client) {
        this.client = client;
    }

    /**
     * Returns the patched object.
     *
     * @param path the object's path, relative to the API server's URL
     * @throws KubernetesClientException in the same cases as the client's own calls
     */
    <T> T send(String path, String patch, Class<T> kind) {
        var http = client.getHttpClient();
        var request = http.newHttpRequestBuilder().uri(client.getMasterUrl() + path).patch(CONTENT_TYPE, patch)
                .timeout(client.getConfiguration().getRequestTimeout(), TimeUnit.MILLISECONDS).build();
        try {
            var response = http.sendAsync(request, String.class).get();
            if (!response.isSuccessful()) {
                throw new KubernetesClientException(status(response));
            }
            return client.getKubernetesSerialization().unmarshal(response.body(), kind);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw KubernetesClientException.launderThrowable(e);
        } catch (ExecutionException e) {
            throw KubernetesClientException.launderThrowable(e.getCause());
        }
    }

    /** Converts an error response to a Status. An error from a proxy may have a body that is not a Status. */
    private Status status(HttpResponse<String> response) {
        try {
            var status = client.getKubernetesSerialization().unmarshal(response.body(), Status.class);
            if (status != null && status.getMessage() != null) {
                return new StatusBuilder(status).withCode(response.code()).build();
            }
        } catch (IllegalArgumentException | KubernetesClientException _) {
            // The raw body is reported below.
        }
        return new StatusBuilder().withCode(response.code())
                .withMessage("The patch request failed with HTTP status " + response.code() + ": " + response.body())
                .build();
    }
}
