package io.quorate.report;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.quorate.api.v1alpha1.AdviceStatus;
import io.quorate.api.v1alpha1.HeldPod;
import io.quorate.api.v1alpha1.InDoubt;
import io.quorate.api.v1alpha1.MachineSpec;
import io.quorate.api.v1alpha1.OwnerStatus;
import io.quorate.api.v1alpha1.QuorumRule;
import io.quorate.api.v1alpha1.QuorumStatus;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.api.v1alpha1.ResourceGroupStatus;
import io.quorate.api.v1alpha1.ResourceStatus;
import io.quorate.core.owners.Owner;
import io.quorate.core.owners.Quorum;
import io.quorate.core.reason.Remedy;
import io.quorate.core.record.Avoidance;
import io.quorate.core.record.Machine;
import io.quorate.core.report.Report;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Makes the status of a report. Unchanged conditions keep their transition time, so an unchanged report is an equal status. */
final class StatusView {

    /** Past decisions in a status. */
    static final int SHOWN = 10;
    private static final int DOUBTS = 16;

    private StatusView() {}

    /** Null where the rule counts no votes: how many owners may be lost depends on which. */
    private static Integer margin(Quorum quorum) {
        return quorum.needed() == 0 ? null : Integer.valueOf(Math.max(0, quorum.online() - quorum.needed()));
    }

    static ResourceGroupStatus of(Report report, ResourceGroup group, Instant now) {
        var quorum = report.quorum();
        var rule = QuorumRule.valueOf(quorum.rule().reason().name());
        var before = group.conditions();
        var generation = group.getMetadata().getGeneration();
        return new ResourceGroupStatus(generation, report.activeNode().orElse(null),
                Optional.ofNullable(group.getSpec().nodes()).map(List::getFirst).orElse(null),
                report.nextNode().orElse(null),
                report.epoch(),
                new QuorumStatus(rule, quorum.online(), quorum.of(), quorum.needed(), margin(quorum), quorum.summary()),
                report.owners().stream().map(o -> owner(o, report.avoided())).toList(),
                report.resources().stream()
                        .map(i -> new ResourceStatus(i.resource(), ResourceStatus.State.valueOf(i.state().name()),
                                i.pod(), i.podUid(), i.reason(), i.message()))
                        .toList(),
                report.doubts().stream().limit(DOUBTS).map(StatusView::doubt).toList(),
                report.heldPods().isEmpty()
                        ? null
                        : report.heldPods().stream().limit(DOUBTS).map(p -> new HeldPod(p.name(), p.uid(), p.message()))
                                .toList(),
                report.history().stream().limit(SHOWN).map(HistoryView::of).toList(),
                report.recovery().map(HistoryView::of).orElse(null), advice(report.advice()),
                report.conditions().stream().map(c -> condition(c, generation, before, now)).toList());
    }

    /** The status as it was, with what is to be said first of the spec as it is. */
    static ResourceGroupStatus with(List<Report.Condition> said, Remedy remedy, ResourceGroup group, Instant now) {
        var status = Optional.ofNullable(group.getStatus()).orElse(ResourceGroupStatus.EMPTY);
        var before = group.conditions();
        var types = said.stream().map(c -> c.type().name()).toList();
        return status.withObservedGeneration(group.getMetadata().getGeneration())
                .withConditions(Stream.concat(before.stream().filter(c -> !types.contains(c.getType())),
                        said.stream().map(c -> condition(c, group.getMetadata().getGeneration(), before, now)))
                        .toList())
                .withAdvice(advice(List.of(remedy)));
    }

    private static List<AdviceStatus> advice(List<Remedy> remedies) {
        return remedies.stream().map(remedy -> new AdviceStatus(remedy.text(), remedy.command())).toList();
    }

    private static OwnerStatus owner(Owner owner, List<Avoidance> avoided) {
        return new OwnerStatus(owner.node(), owner.counted() ? OwnerStatus.Vote.Counted : OwnerStatus.Vote.Missing,
                switch (owner.takeOver()) {
                    case ACTIVE -> OwnerStatus.TakeOver.Active;
                    case READY -> OwnerStatus.TakeOver.Ready;
                    case DELAYED, IMPOSSIBLE -> OwnerStatus.TakeOver.Impossible;
                }, owner.reason().name(), owner.message(), avoided.stream().filter(a -> a.node().equals(owner.node()))
                        .map(a -> a.until().truncatedTo(ChronoUnit.SECONDS).toString()).findFirst().orElse(null));
    }

    private static InDoubt doubt(Report.Doubt doubt) {
        var instance = doubt.instance();
        return new InDoubt(instance.pod(), instance.podUid(), instance.resource(), instance.node(),
                instance.bootAtDelete().orElse(instance.machine().bootId()), machine(instance.machine()),
                doubt.accepts(), doubt.fence().orElse(null));
    }

    private static MachineSpec machine(Machine machine) {
        return new MachineSpec(machine.nodeUid(), machine.systemUuid(), machine.machineId(), machine.providerId());
    }

    private static Condition condition(Report.Condition next, Long generation, List<Condition> before, Instant now) {
        var status = switch (next.answer()) {
            case TRUE -> "True";
            case FALSE -> "False";
            case UNKNOWN -> "Unknown";
        };
        return Transition.dated(new ConditionBuilder().withType(next.type().name()).withStatus(status)
                .withReason(next.reason().name()).withMessage(next.message()).withObservedGeneration(generation)
                .build(), before, now);
    }
}
