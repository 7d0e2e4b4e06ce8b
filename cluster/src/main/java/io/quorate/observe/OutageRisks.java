package io.quorate.observe;

import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.api.v1alpha1.ResourceSpec;
import io.quorate.core.forecast.Outage;
import io.quorate.core.record.Workload;
import io.quorate.core.state.GroupState;
import io.quorate.core.state.ObservedPod;
import io.quorate.observe.policy.LabelSelectors;
import io.quorate.port.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds what an outage could do to a group through other Kubernetes objects, which the planner sees only afterwards. */
record OutageRisks(ClusterSnapshot cluster, ResourceGroup group, GroupState state) {

    private static final int DEFAULT_BACKOFF_LIMIT = 6;

    Optional<String> of(Outage outage) { return budget(outage).or(this::job).or(() -> service(outage)); }

    private String namespace() { return state.declared().namespace(); }

    private Optional<String> budget(Outage outage) {
        var evicted = cluster.pods(namespace(), state.declared().name()).stream()
                .filter(pod -> pod.getSpec().getNodeName() != null
                        && outage.drained().contains(pod.getSpec().getNodeName())
                        && !outage.lost().contains(pod.getSpec().getNodeName()));
        return evicted.flatMap(pod -> cluster.inNamespace(PodDisruptionBudget.class, namespace()).stream()
                .filter(budget -> budget.getSpec().getSelector() != null
                        && LabelSelectors.matches(budget.getSpec().getSelector(), pod.getMetadata().getLabels()))
                .filter(budget -> budget.getStatus() == null
                        || Objects.requireNonNullElse(budget.getStatus().getDisruptionsAllowed(), 0) == 0))
                .findFirst().map(budget -> "PodDisruptionBudget " + budget.getMetadata().getName()
                        + " allows no eviction now, so the drain waits.");
    }

    private Optional<String> job() {
        return state.workloads().values().stream()
                .flatMap(workload -> workload instanceof Workload.Valid(String kind, String name)
                        && kind.equals(Workload.JOB) ? cluster.job(namespace(), name).stream() : Stream.empty())
                .filter(job -> Objects.requireNonNullElse(job.getStatus().getFailed(), 0) >= Objects
                        .requireNonNullElse(job.getSpec().getBackoffLimit(), DEFAULT_BACKOFF_LIMIT))
                .findFirst().map(job -> "Job " + job.getMetadata().getName()
                        + " has no retry left, so it may fail instead of creating another pod.");
    }

    /** A Service that selects the group's own pods becomes ready again with them. */
    private Optional<String> service(Outage outage) {
        var ownPods = state.pods().stream().map(ObservedPod::name).toList();
        return Stream.ofNullable(group.getSpec().resources()).flatMap(List::stream).map(ResourceSpec::ref)
                .filter(ref -> ref != null && ref.kind().equals("Service")).filter(ref -> {
                    var ready = cluster.endpointSlices(namespace(), ref.name()).stream()
                            .flatMap(slice -> Stream.ofNullable(slice.getEndpoints()).flatMap(List::stream))
                            .filter(endpoint -> endpoint.getConditions() == null
                                    || !Boolean.FALSE.equals(endpoint.getConditions().getReady()))
                            .toList();
                    return !ready.isEmpty() && ready.stream()
                            .allMatch(endpoint -> endpoint.getNodeName() != null && outage.hits(endpoint.getNodeName())
                                    && (endpoint.getTargetRef() == null
                                            || !ownPods.contains(endpoint.getTargetRef().getName())));
                }).findFirst()
                .map(ref -> "It waits for Service " + ref.name() + ", which loses all of its endpoints too.");
    }
}
