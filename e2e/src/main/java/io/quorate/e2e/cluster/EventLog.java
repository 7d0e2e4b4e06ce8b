package io.quorate.e2e.cluster;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Objects;

/** Saves a cluster's events beside its logs, which a failed test or benchmark keeps. */
final class EventLog {

    private static final int TIMEOUT_MILLIS = 10_000;

    private EventLog() {}

    /** Does not throw, because the cluster is shutting down, possibly after a more important error. */
    static void save(ControlPlane plane) {
        try {
            Files.write(plane.log("events"), lines(plane));
        } catch (IOException e) {
            System.err.println("Cannot save the cluster's events: " + e);
        }
    }

    private static List<String> lines(ControlPlane plane) {
        var config = Credentials.client(plane.adminKubeconfig());
        config.setRequestRetryBackoffLimit(0);
        config.setRequestTimeout(TIMEOUT_MILLIS);
        try (var client = ControlPlane.clientFor(config)) {
            return client.v1().events().inAnyNamespace().list().getItems().stream().map(EventLog::line).sorted()
                    .toList();
        } catch (KubernetesClientException e) {
            return List.of("Cannot list the events: " + e.getMessage());
        }
    }

    private static String line(Event event) {
        var object = event.getInvolvedObject();
        return "%s %s %s/%s %s %s (x%d): %s".formatted(event.getMetadata().getCreationTimestamp(),
                event.getMetadata().getNamespace(), object.getKind(), object.getName(), event.getType(),
                event.getReason(), Objects.requireNonNullElse(event.getCount(), 1), event.getMessage());
    }
}
