package io.quorate.port.client;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Metrics;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.regex.Pattern;

/** Counts requests to the API server by HTTP method, resource and status code. */
public final class RequestMeter implements Interceptor {

    private static final Pattern RESOURCE_PATH = Pattern
            .compile("/(?:api|apis/[^/]+)/[^/]+/(?:namespaces/[^/]+/)?([a-z]+)(?:/.*)?");
    private static final String NO_RESPONSE = "none";

    @Override
    public void after(HttpRequest request, HttpResponse<?> response, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        count(request, Integer.toString(response.code()));
    }

    @Override
    public void afterConnectionFailure(HttpRequest request, Throwable failure) { count(request, NO_RESPONSE); }

    private static void count(HttpRequest request, String code) {
        Counter.builder("quorate.api.requests")
                .description("Number of requests to the API server, by method, resource and status code.")
                .tags("method", request.method(), "resource", resource(request.uri().getPath()), "code", code)
                .register(Metrics.globalRegistry).increment();
    }

    /** Returns the resource that a request path names, or "other" for paths such as API discovery. */
    static String resource(String path) {
        var parts = RESOURCE_PATH.matcher(path);
        return parts.matches() ? parts.group(1) : "other";
    }
}
