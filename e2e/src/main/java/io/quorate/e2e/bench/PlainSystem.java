package io.quorate.e2e.bench;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.quorate.e2e.realnode.RealNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.awaitility.Awaitility;

/** A Deployment or StatefulSet without Quorate, on the nodes of a {@link DatabaseCluster}. */
final class PlainSystem implements FailoverSystem, AutoCloseable {

    private final DatabaseCluster cluster;
    private final Postgres database;
    private final PostgresClient client;

    PlainSystem(DatabaseCluster cluster, String namespace, String kind) {
        this.cluster = cluster;
        database = Postgres.plain(cluster.plane(), namespace, kind);
        client = new PostgresClient(cluster.clientNode(), database.data(), database.host());
    }

    @Override
    public PostgresData data() { return database.data(); }

    @Override
    public PostgresClient client() { return client; }

    @Override
    public RealNode awaitHealthy() {
        var pods = Awaitility.await("one pod is ready").atMost(Duration.ofMinutes(4))
                .pollInterval(Duration.ofMillis(500))
                .until(this::pods, found -> found.size() == 1 && Readiness.isPodReady(found.getFirst()));
        return cluster.owner(pods.getFirst().getSpec().getNodeName());
    }

    /** Kubernetes replaces a pod once it has evicted it. The time has a resolution of one second. */
    @Override
    public Optional<Instant> releasedAfter(Instant failure) {
        return pods().stream().map(pod -> Instant.parse(pod.getMetadata().getCreationTimestamp()))
                .filter(failure::isBefore).findFirst();
    }

    void deletePod() { cluster.plane().client().pods().inNamespace(database.namespace()).delete(); }

    private List<Pod> pods() {
        return cluster.plane().client().pods().inNamespace(database.namespace()).list().getItems();
    }

    @Override
    public void close() {
        client.close();
        cluster.plane().kubectl("delete", "namespace", database.namespace());
    }
}
