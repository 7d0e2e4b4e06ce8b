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

/** The baseline: measures how Kubernetes without Quorate handles a Deployment and a StatefulSet whose node is lost. */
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
    private final String initialNode;
    private Instant crashed;

    PlainWorkloads(BenchCluster cluster, Check check, String initialNode) {
        this.cluster = cluster;
        this.check = check;
        this.initialNode = initialNode;
    }

    void start() {
        KINDS.forEach(kind -> cluster.create(WORKLOAD.formatted(kind, initialNode)));
        check.becomes("A Deployment and a StatefulSet without Quorate run on " + initialNode,
                () -> KINDS.stream().map(k -> differs(k, nodes(k), List.of(initialNode))).reduce("", String::concat));
    }

    /** Records the time of a crash if the node is the one that runs these workloads. */
    void crashed(String node) {
        if (node.equals(initialNode)) {
            crashed = Instant.now();
        }
    }

    /** Waits until the Deployment runs on another node, and returns one result line for each workload. */
    List<String> rows() {
        check.becomes("The Deployment without Quorate runs on another node",
                () -> replacementStart("Deployment").isPresent() ? "" : "no pod; ");
        return KINDS.stream()
                .map(kind -> "%s without Quorate, after the loss of its node: %s.".formatted(kind,
                        replacementStart(kind)
                                .map(since -> "a second pod ran on another node after "
                                        + Duration.between(crashed, since).toSeconds()
                                        + " s, without proof that the first had stopped")
                                .orElse("no replacement pod was running after "
                                        + Duration.between(crashed, Instant.now()).toSeconds() + " s")))
                .toList();
    }

    private List<Pod> runningPods(String kind) {
        return cluster.client().pods().inNamespace(BenchCluster.NAMESPACE).withLabel("plain", kind).list().getItems()
                .stream()
                .filter(KwokNode::runs).toList();
    }

    private List<String> nodes(String kind) {
        return runningPods(kind).stream().map(p -> p.getSpec().getNodeName()).toList();
    }

    /** Returns when a pod of the workload started on another node, if one has. */
    private Optional<Instant> replacementStart(String kind) {
        return runningPods(kind).stream().filter(p -> !p.getSpec().getNodeName().equals(initialNode))
                .flatMap(p -> p.getStatus().getContainerStatuses().stream()).map(c -> c.getState().getRunning())
                .filter(Objects::nonNull).map(ContainerStateRunning::getStartedAt).map(Instant::parse).findFirst();
    }
}
