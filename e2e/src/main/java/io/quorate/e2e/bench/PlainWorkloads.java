package io.quorate.e2e.bench;

import static io.quorate.e2e.narrate.Check.differs;

import io.fabric8.kubernetes.api.model.ContainerStateRunning;
import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.e2e.kwok.KwokNode;
import io.quorate.e2e.narrate.Check;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** For comparison: what Kubernetes alone makes of a Deployment and of a StatefulSet whose node is lost. */
final class PlainWorkloads {

    private static final List<String> KINDS = List.of("Deployment", "StatefulSet");
    private static final String WORKLOAD = """
            apiVersion: apps/v1
            kind: %1$s
            metadata: {name: plain, namespace: bench}
            spec:
              selector: {matchLabels: {plain: %1$s}}
              template:
                metadata: {labels: {plain: %1$s}}
                spec:
                  affinity:
                    nodeAffinity:
                      preferredDuringSchedulingIgnoredDuringExecution:
                      - weight: 100
                        preference:
                          matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [%2$s]}]
                  containers: [{name: app, image: none}]
            """;

    private final BenchCluster cluster;
    private final Check check;
    private final String home;
    private Instant crashed;

    PlainWorkloads(BenchCluster cluster, Check check, String home) {
        this.cluster = cluster;
        this.check = check;
        this.home = home;
    }

    void begin() {
        KINDS.forEach(kind -> cluster.create(WORKLOAD.formatted(kind, home)));
        check.becomes("a plain Deployment and a plain StatefulSet run on " + home,
                () -> KINDS.stream().map(k -> differs(k, nodes(k), List.of(home))).reduce("", String::concat));
    }

    /** A node is lost now, be it theirs or not. */
    void crashed(String node) {
        if (node.equals(home)) {
            crashed = Instant.now();
        }
    }

    /** Waits until the Deployment runs elsewhere, and tells how both stand then. */
    List<String> rows() {
        check.becomes("the plain Deployment runs elsewhere",
                () -> elsewhere("Deployment").isPresent() ? "" : "no pod; ");
        return KINDS.stream().map(kind -> "A plain %s whose node is lost: %s.".formatted(kind, elsewhere(kind)
                .map(since -> "a second pod runs elsewhere after " + Duration.between(crashed, since).toSeconds()
                        + " s, and nobody knows whether the first has stopped")
                .orElse("nothing runs elsewhere after " + Duration.between(crashed, Instant.now()).toSeconds() + " s")))
                .toList();
    }

    private List<Pod> running(String kind) {
        return cluster.client().pods().inNamespace(BenchCluster.NAMESPACE).withLabel("plain", kind).list().getItems()
                .stream()
                .filter(KwokNode::runs).toList();
    }

    private List<String> nodes(String kind) {
        return running(kind).stream().map(p -> p.getSpec().getNodeName()).toList();
    }

    /** Since when a pod of it runs on another node. */
    private Optional<Instant> elsewhere(String kind) {
        return running(kind).stream().filter(p -> !p.getSpec().getNodeName().equals(home))
                .flatMap(p -> p.getStatus().getContainerStatuses().stream()).map(c -> c.getState().getRunning())
                .filter(Objects::nonNull).map(ContainerStateRunning::getStartedAt).map(Instant::parse).findFirst();
    }
}
