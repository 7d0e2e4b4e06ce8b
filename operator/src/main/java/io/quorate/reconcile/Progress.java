package io.quorate.reconcile;

import io.quorate.core.step.FailedSteps;
import io.quorate.core.step.Step;
import java.time.Duration;
import java.util.Optional;

/** What one call of {@link Reconciliation#advance} did. */
public sealed interface Progress {

    /** @param skipped the steps that the plan leaves out, because they have failed in this reconciliation */
    record Planned(Evaluation evaluation, FailedSteps skipped) implements Progress {}

    /** @param applied false after a conflict, or after an error that the next plan works around */
    record Stepped(Step step, boolean applied) implements Progress {}

    record Done(Outcome outcome, Optional<Duration> requeueAfter) implements Progress {}

    enum Outcome {
        /** No step is left. */
        SETTLED,
        /** The group changed before its status was written, or had too many steps. The next reconciliation continues. */
        UNFINISHED,
        /** The group is being deleted, and its finalizer can be removed. */
        RELEASED
    }
}
