package io.quorate.port.client;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.micrometer.core.instrument.Metrics;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.regex.Pattern;

/** Counts what is asked of the API server, by method, kind of object, and answer. */
public final class RequestMeter implements Interceptor {

    private static final Pattern PATH = Pattern
            .compile("/(?:api|apis/[^/]+)/[^/]+/(?:namespaces/[^/]+/)?([a-z]+)(?:/.*)?");
    private static final String NOT_ANSWERED = "none";

    @Override
    public void after(HttpRequest request, HttpResponse<?> response, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        count(request, Integer.toString(response.code()));
    }

    @Override
    public void afterConnectionFailure(HttpRequest request, Throwable failure) { count(request, NOT_ANSWERED); }

    private static void count(HttpRequest request, String code) {
        Metrics.counter("quorate.api.requests", "method", request.method(), "resource",
                resource(request.uri().getPath()), "code", code).increment();
    }

    /** As the path names it; of what is no object, such as the list of all kinds, other. */
    static String resource(String path) {
        var parts = PATH.matcher(path);
        return parts.matches() ? parts.group(1) : "other";
    }
}
