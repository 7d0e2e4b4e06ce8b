package io.quorate.e2e.cluster;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.quorate.api.v1alpha1.PhasesStatus;
import io.quorate.api.v1alpha1.ResourceGroup;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What the API says of the groups of one namespace. What a group has not is "". */
public record Groups(KubernetesClient client, String namespace) {

    public List<ResourceGroup> all() {
        return client.resources(ResourceGroup.class).inNamespace(namespace).list().getItems();
    }

    private ResourceGroup group(String name) {
        return client.resources(ResourceGroup.class).inNamespace(namespace).withName(name).get();
    }

    public String activeNode(String group) {
        return Objects.requireNonNullElse(group(group).getStatus().activeNode(), "");
    }

    public long epoch(String group) { return group(group).getStatus().epoch(); }

    /** On what its last move rested. */
    public String evidence(String group) {
        return group(group).getStatus().history().getFirst().evidence();
    }

    public PhasesStatus lastMove(String group) { return group(group).getStatus().history().getFirst().duration(); }

    /** How long its last move took, in its parts. */
    public String phases(String group) {
        var phases = lastMove(group);
        return "the loss was detected after " + phases.detect() + (phases.fence() == null
                ? ", the stop was confirmed after " + phases.stop() + " more"
                : ", the fence was requested after " + phases.stop() + " more and completed after " + phases.fence()
                        + " more")
                + ", and the group was ready after " + phases.start() + " more; " + phases.total() + " in total";
    }

    public String votes(String group) { return group(group).getStatus().quorum().summary(); }

    public String status(String group, String condition) {
        return of(group, condition).map(Condition::getStatus).orElse("");
    }

    public String reason(String group, String condition) {
        return of(group, condition).map(Condition::getReason).orElse("");
    }

    public String message(String group, String condition) {
        return of(group, condition).map(Condition::getMessage).orElse("");
    }

    private Optional<Condition> of(String group, String condition) {
        return group(group).getStatus().conditions().stream().filter(c -> c.getType().equals(condition)).findFirst();
    }

    public List<Pod> pods(String group) {
        return client.pods().inNamespace(namespace).withLabel("quorate.io/group", group).list().getItems();
    }

    /** Where its pods are, those that wait at the gate left out. */
    public Set<String> nodes(String group) {
        return pods(group).stream().map(p -> p.getSpec().getNodeName()).filter(Objects::nonNull)
                .collect(Collectors.toSet());
    }

    /** The reasons of the events that tell of it, sorted; the audit log does not say of what an event is. */
    public List<String> told(String group) {
        return client.v1().events().inNamespace(namespace).list().getItems().stream()
                .filter(e -> e.getInvolvedObject().getKind().equals("ResourceGroup"))
                .filter(e -> e.getInvolvedObject().getName().equals(group)).map(Event::getReason).sorted().toList();
    }

    /** The version of each group's record. */
    public Map<String, String> records() {
        return client.configMaps().inNamespace(namespace).withLabel("quorate.io/record", "group").list().getItems()
                .stream().collect(Collectors.toMap(m -> m.getData().get("group"),
                        m -> m.getMetadata().getResourceVersion(), (a, b) -> a, TreeMap::new));
    }
}
