package io.quorate.report;

import io.quorate.core.reason.Reason;
import io.quorate.core.reason.Remedy;
import io.quorate.core.record.Sentences;
import io.quorate.core.report.ConditionType;
import io.quorate.core.report.Report;
import io.quorate.core.report.Report.Answer;
import io.quorate.core.report.Report.Condition;
import io.quorate.core.step.Step;
import java.util.List;
import java.util.stream.Stream;

/** Overrides the conditions of a group whose reconciliation fails, so that its status promises nothing that Quorate cannot do. */
public final class FailureConditions {

    static final Remedy ALLOW_WRITE = new Remedy(
            "Exempt the operator from the policy or webhook that the message names, or restore its role",
            "kubectl get validatingadmissionpolicybindings,validatingwebhookconfigurations");
    static final Remedy RESTORE_ACCESS = new Remedy(
            "Fix the error that the message quotes; helm upgrade restores the operator's roles, with --force-conflicts in Helm 4."
                    + " Then check the installation",
            "kubectl quorate check-install");

    private FailureConditions() {}

    /** Reports a step that the API server rejects. */
    public static Report writeRefused(Report report, Step step, String error) {
        var message = "The API server rejected " + describe(step) + ": " + error;
        return report.withConditions(report.conditions().stream().map(c -> switch (c.type()) {
            case Ready -> c.type().no(Reason.WriteRefused, message);
            case Stalled -> c.type().yes(Reason.WriteRefused, message);
            case ReadyToFailOver -> c.answer() == Answer.FALSE ? c : c.type().no(Reason.WriteRefused, message);
            default -> c;
        }).toList()).withAdvice(List.of(ALLOW_WRITE));
    }

    /** Reports that the plan lacks an input. A group that is stalled anyway keeps that reason, whose message has the remedy. */
    public static Report readFailed(Report report, String error) {
        var stalled = report.condition(ConditionType.Stalled).answer() == Answer.TRUE;
        var message = "Quorate cannot read everything that the group depends on: " + error;
        return report.withConditions(report.conditions().stream().map(c -> switch (c.type()) {
            case Ready, Stalled -> stalled
                    ? new Condition(c.type(), c.answer(), c.reason(), Sentences.join(c.message(), message))
                    : failed(c.type(), message);
            case ReadyToFailOver -> failed(c.type(), message);
            default -> c;
        }).toList()).withAdvice(
                Stream.concat(report.advice().stream().filter(_ -> stalled), Stream.of(RESTORE_ACCESS)).toList());
    }

    /** Returns the conditions of a group for which no plan can be computed. */
    static List<Condition> unknown(String error) {
        var message = "Quorate cannot reconcile the group, so its status may be out of date and it does not fail over: "
                + error;
        return Stream
                .of(ConditionType.Ready, ConditionType.Quorate, ConditionType.Active, ConditionType.Exclusive,
                        ConditionType.Stalled, ConditionType.ReadyToFailOver)
                .map(type -> failed(type, message)).toList();
    }

    private static Condition failed(ConditionType type, String message) {
        return new Condition(type, type == ConditionType.Stalled ? Answer.TRUE : Answer.UNKNOWN,
                Reason.ReconcileFailed, message);
    }

    private static String describe(Step step) {
        return switch (step) {
            case Step.WriteRecord _,Step.LetRecordGo _ -> "the update of the group's record";
            case Step.WriteNodeRecord s -> "the update of the record of node " + s.next().node();
            case Step.ShowEpoch _ -> "the update of the group's status";
            case Step.HoldPod s -> "the finalizer for pod " + s.pod().name();
            case Step.OpenGate s -> "the update that opens the scheduling gate of pod " + s.pod().name();
            case Step.StampPod s -> "the epoch annotation for pod " + s.pod().name();
            case Step.DeletePod s -> "the deletion of pod " + s.pod().name();
            case Step.ForceDeletePod s -> "the deletion of pod " + s.pod().name();
            case Step.FailPod s -> "the status update of pod " + s.pod().name();
            case Step.LetPodGo s -> "the removal of the finalizer from pod " + s.pod().name();
            case Step.WakeWorkload s -> "the annotation of " + s.workload().kind() + " " + s.workload().name();
            case Step.AskFence s -> "the NodeFence for " + s.node();
            case Step.AskSeal _ -> "the request to seal the epoch";
        };
    }
}
