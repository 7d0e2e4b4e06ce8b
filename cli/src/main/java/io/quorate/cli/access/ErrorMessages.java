package io.quorate.cli.access;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Objects;
import java.util.stream.Stream;

/** Turns an error into one line with a remedy. */
public final class ErrorMessages {

    private ErrorMessages() {}

    public static String describe(Throwable error) {
        var failure = causes(error).filter(KubernetesClientException.class::isInstance)
                .map(KubernetesClientException.class::cast).findFirst();
        if (failure.isEmpty() || error instanceof IllegalStateException || error instanceof IllegalArgumentException) {
            return Objects.requireNonNullElse(error.getMessage(), error.toString());
        }
        var e = failure.get();
        var said = e.getStatus() == null ? e.getMessage() : e.getStatus().getMessage();
        return switch (e.getCode()) {
            case HttpURLConnection.HTTP_UNAUTHORIZED ->
                "The API server does not accept your credentials; log in again, and check with kubectl auth whoami";
            case HttpURLConnection.HTTP_FORBIDDEN -> said + "; ask an administrator for " + role(e);
            default -> isMissingCrd(e)
                    ? "Quorate is not installed in this cluster: it has no CRD " + e.getResourcePlural()
                            + ".quorate.io; install the chart, or select another cluster with --context"
                    : e.getStatus() == null && e.getCause() != null
                            ? "Cannot reach the API server (" + causes(e).toList().getLast()
                                    + "); check its address with kubectl cluster-info"
                            : said;
        };
    }

    private static boolean isMissingCrd(KubernetesClientException e) {
        return e.getCode() == HttpURLConnection.HTTP_NOT_FOUND && "quorate.io".equals(e.getGroup())
                && e.getName() == null
                && (e.getStatus() == null || e.getStatus().getDetails() == null
                        || e.getStatus().getDetails().getName() == null);
    }

    private static String role(KubernetesClientException e) {
        return switch (String.valueOf(e.getResourcePlural())) {
            case "relocations" -> "the ClusterRole quorate-relocator";
            case "nodefences" -> "the ClusterRole quorate-attester";
            case "resourcegroups" -> "it (the ClusterRole view allows reading), or select another namespace with -n";
            default -> "that permission";
        };
    }

    private static Stream<Throwable> causes(Throwable error) {
        return Stream.iterate(error, Objects::nonNull, Throwable::getCause);
    }
}
