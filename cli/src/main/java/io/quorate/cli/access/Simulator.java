package io.quorate.cli.access;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.cli.model.GroupView;
import io.quorate.cli.model.OperatorView;
import io.quorate.cli.model.Scenario;
import io.quorate.core.forecast.Forecast;
import io.quorate.core.forecast.Outage;
import io.quorate.core.forecast.Outcome;
import io.quorate.observe.DrainCheck;
import io.quorate.observe.ForecastReading;
import io.quorate.observe.policy.Declarations;
import io.quorate.observe.workload.SharedVolumes;
import io.quorate.version.Version;
import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The cluster as it was read at one time, ready to predict any number of outages. */
public final class Simulator {

    private final OperatorView operator;
    private final Forecast forecast;
    private final Collection<Node> nodes;
    /** The groups that this version cannot read are not in the forecast. */
    private final List<GroupView> unreadable;
    private final List<ResourceGroup> groups;

    public Simulator(KubernetesClient client, LeaderLease lease, Consumer<String> progress) {
        operator = lease.read(client);
        if (!operator.version().isEmpty() && !operator.version().equals(Version.NUMBER)) {
            throw new IllegalStateException("Cannot predict the decisions of another version. " + operator.notice());
        }
        var reading = new ForecastReading(new ListedObjects(client, progress), lease.namespace(),
                volumes(client, lease.namespace()), Clock.systemUTC());
        groups = reading.groups();
        unreadable = groups.stream().filter(group -> group.getSpec() == null).map(GroupView::of).toList();
        forecast = reading.read(Optional.of(operator.stale()).filter(why -> !why.isEmpty()),
                done -> progress.accept("Reading groups: " + done + " of " + groups.size()));
        nodes = reading.nodes();
    }

    /** Takes the chart value {@code fencing.exclusiveDrivers} from the operator's Deployment. A wrong guess makes a group unknown. */
    private static SharedVolumes volumes(KubernetesClient client, String namespace) {
        try {
            return Stream.ofNullable(client.apps().deployments().inNamespace(namespace).withName("quorate").get())
                    .flatMap(deployment -> deployment.getSpec().getTemplate().getSpec().getContainers().stream())
                    .flatMap(container -> container.getEnv().stream())
                    .filter(variable -> variable.getName().equals("QUORATE_EXCLUSIVE_DRIVERS")).findFirst()
                    .map(variable -> new SharedVolumes(Set.copyOf(
                            List.of(Objects.requireNonNullElse(variable.getValue(), "").split("\\s*,\\s*", -1)))))
                    .orElse(SharedVolumes.DEFAULT);
        } catch (KubernetesClientException _) {
            return SharedVolumes.DEFAULT;
        }
    }

    /** Returns the nodes that at least one group lists, sorted. */
    public List<String> owners() {
        return forecast.nodes();
    }

    public OperatorView operator() { return operator; }

    public Collection<Node> nodes() { return nodes; }

    /** Returns the names of all nodes, and of owners that have no Node object. */
    public Set<String> nodeNames() {
        return Stream.concat(owners().stream(), nodes.stream().map(node -> node.getMetadata().getName()))
                .collect(Collectors.toSet());
    }

    /** Returns why the drain of these nodes might not wait for the groups on them, although they have {@code blockDrain}. */
    public List<String> drainWarnings(Collection<String> drained) {
        return groups.stream()
                .filter(group -> group.getSpec() != null && group.getStatus() != null
                        && drained.stream().anyMatch(node -> node.equals(group.getStatus().activeNode())))
                .filter(group -> Declarations.blocksDrain(group) && !group.holds(Names.DRAIN_PROTECTED))
                .map(group -> group.condition(Names.DRAIN_PROTECTED).map(Condition::getMessage)
                        .orElse(DrainCheck.PENDING.message()))
                .distinct().toList();
    }

    /** @param namespace limits the groups that are reported. All groups compete for capacity in any case */
    public Scenario run(String name, Outage outage, Optional<String> namespace) {
        var unknown = unreadable.stream()
                .filter(group -> group.owners().stream().anyMatch(owner -> outage.hits(owner.node())))
                .map(group -> new Outcome(group.key(), Outcome.Result.Unknown, group.activeNode(), List.of(),
                        group.ready().message()));
        return Scenario.of(name, outage, Stream.concat(unknown, forecast.of(outage).stream())
                .filter(outcome -> namespace.stream().allMatch(wanted -> outcome.group().startsWith(wanted + "/")))
                .toList());
    }
}
