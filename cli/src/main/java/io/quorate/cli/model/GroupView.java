package io.quorate.cli.model;

import io.fabric8.kubernetes.api.model.Condition;
import io.quorate.api.v1alpha1.HeldPod;
import io.quorate.api.v1alpha1.HistoryEntry;
import io.quorate.api.v1alpha1.InDoubt;
import io.quorate.api.v1alpha1.OwnerStatus;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.api.v1alpha1.ResourceGroupSpec;
import io.quorate.api.v1alpha1.ResourceGroupStatus;
import io.quorate.api.v1alpha1.ResourceStatus;
import io.quorate.api.v1alpha1.RunPolicy;
import io.quorate.core.reason.Reason;
import io.quorate.core.reason.Remedy;
import io.quorate.port.objects.Unreadable;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One group, as its status describes it.
 *
 * @param state one word: Active, Stalled, Suspended, Paused, Stopped, Idle, New, Unreadable, or the reason why it is not Ready
 * @param stale whether the status predates the current spec
 * @param running whether the workload is ready on the active node. Otherwise that node only holds the claim
 * @param activeNode an empty text if there is none, as for {@code nextNode}
 * @param failover the condition {@code ReadyToFailOver}
 * @param advice what would help, the most urgent first
 */
public record GroupView(String namespace, String name, Health health, String state, Finding ready, Finding failover,
        boolean stale, boolean running, String activeNode, String nextNode,
        long epoch, String votes, List<OwnerStatus> owners, List<ResourceStatus> resources, List<InDoubt> inDoubt,
        List<HeldPod> heldPods, List<HistoryEntry> history, List<Remedy> advice) {

    public static final Comparator<GroupView> PROBLEMS_FIRST = Comparator.comparing(GroupView::health)
            .thenComparing(GroupView::namespace).thenComparing(GroupView::name);

    /** How much attention a group needs, the most first. */
    public enum Health {
        NeedsPerson, NotReady,
        /** It runs, but is not certain to survive the loss of a node. */
        AtRisk, Ready,
        /** It is stopped on purpose, or has nothing to run. */
        Idle
    }

    /** A condition without its type. The status is {@code Unknown} and the texts are empty if the group does not have it. */
    public record Finding(String status, String reason, String message) {

        public static Finding of(List<Condition> conditions, String type) {
            return orEmpty(conditions).stream().filter(c -> type.equals(c.getType())).findFirst()
                    .map(c -> new Finding(c.getStatus(), c.getReason(), orEmpty(c.getMessage())))
                    .orElse(new Finding("Unknown", "", ""));
        }

        public boolean holds() { return status.equals("True"); }

        public boolean hasReason(Reason... any) { return Stream.of(any).anyMatch(one -> one.matches(reason)); }
    }

    public static GroupView of(ResourceGroup group) {
        var meta = group.getMetadata();
        return of(meta.getNamespace(), meta.getName(), meta.getGeneration(),
                Optional.ofNullable(group.getSpec()).map(ResourceGroupSpec::run), group.getStatus(),
                Unreadable.why(group));
    }

    /**
     * @param reported null if the group has no status yet
     * @param unreadable why this version cannot decode the group
     */
    public static GroupView of(String namespace, String name, Long generation, Optional<RunPolicy> run,
            ResourceGroupStatus reported, Optional<String> unreadable) {
        var status = Objects.requireNonNullElse(reported, ResourceGroupStatus.EMPTY);
        var ready = unreadable.map(why -> new Finding("Unknown", "Unreadable",
                "This plugin cannot read the group: " + why + ". Upgrade the plugin."))
                .orElseGet(() -> Finding.of(status.conditions(), "Ready"));
        var failover = Finding.of(status.conditions(), "ReadyToFailOver");
        var state = state(run, status, ready);
        var health = Finding.of(status.conditions(), "Stalled").holds()
                ? Health.NeedsPerson
                : !ready.holds()
                        ? Health.NotReady
                        : !ready.hasReason(Reason.Active)
                                ? Health.Idle
                                : failover.holds() ? Health.Ready : Health.AtRisk;
        return new GroupView(namespace, name, health, state, ready, failover,
                !Objects.equals(status.observedGeneration(), generation),
                Finding.of(status.conditions(), "Active").holds(), orEmpty(status.activeNode()),
                orEmpty(status.nextNode()),
                Objects.requireNonNullElse(status.epoch(), 0L),
                status.quorum() == null ? "" : status.quorum().summary(), orEmpty(status.owners()),
                orEmpty(status.resources()), orEmpty(status.inDoubt()),
                orEmpty(status.heldPods()), orEmpty(status.history()),
                advice(status).orElseGet(() -> FallbackAdvice.of(namespace, name, run, status, health)));
    }

    private static Optional<List<Remedy>> advice(ResourceGroupStatus status) {
        return Optional.ofNullable(status.advice())
                .map(all -> all.stream().map(step -> new Remedy(step.text(), step.command())).toList());
    }

    private static String state(Optional<RunPolicy> run, ResourceGroupStatus status, Finding ready) {
        if (Finding.of(status.conditions(), "Stalled").holds()) {
            return "Stalled";
        }
        if (run.equals(Optional.of(RunPolicy.Paused))) {
            return "Paused";
        }
        if (Finding.of(status.conditions(), "Suspended").holds()) {
            return "Suspended";
        }
        return ready.reason().isEmpty() ? "New" : ready.hasReason(Reason.NothingToRun) ? "Idle" : ready.reason();
    }

    public String key() { return namespace + "/" + name; }

    public boolean lists(String node) { return owners.stream().anyMatch(owner -> owner.node().equals(node)); }

    public static <T> List<T> orEmpty(List<T> list) { return list == null ? List.of() : list; }

    static String orEmpty(String text) { return text == null ? "" : text; }
}
