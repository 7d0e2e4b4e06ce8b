package io.quorate.reconcile;

import io.quorate.act.Actor;
import io.quorate.agents.AgentRegistry;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.core.Plan;
import io.quorate.core.report.Report;
import io.quorate.core.state.Recorded;
import io.quorate.core.step.FailedSteps;
import io.quorate.core.step.Step;
import io.quorate.observe.Observation;
import io.quorate.observe.OptionalReads;
import io.quorate.port.ApiException;
import io.quorate.port.cache.ReadMode;
import io.quorate.reconcile.GroupEvaluator.Decision;
import io.quorate.report.Events;
import io.quorate.report.FailureConditions;
import io.quorate.report.Reporter;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one reconciliation of a group: observe, plan and act until no step is left, then write the status. It works around reads and
 * steps that fail as far as it safely can, and then throws the error so that the reconciliation is retried.
 */
public final class GroupLoop {

    private static final Logger LOG = LoggerFactory.getLogger(GroupLoop.class);

    /** The most plans in one reconciliation. A group that needs more continues in the next one. */
    private static final int ROUNDS = 32;

    private final GroupEvaluator looks;
    private final Actor actor;
    private final Reporter reporter;
    private final Events events;
    private final NodeFenceReconciler fences;
    private final Optional<AgentRegistry> agents;
    private final ReconcileFailures failures;
    private final StatusWriteLimiter statusWrites = new StatusWriteLimiter(System::nanoTime);

    /** @param agents is told of each group that was evaluated */
    public GroupLoop(GroupEvaluator looks, Actor actor, Reporter reporter, Events events, NodeFenceReconciler fences,
            Optional<AgentRegistry> agents, ReconcileFailures failures) {
        this.looks = looks;
        this.actor = actor;
        this.reporter = reporter;
        this.events = events;
        this.fences = fences;
        this.agents = agents;
        this.failures = failures;
    }

    /**
     * Returns the last plan, which has no steps, or empty if the group must be reconciled again at once.
     *
     * @param group the cached group, whose status is updated if nothing newer can be read
     */
    public Optional<Plan> run(ResourceGroup group) {
        var attempt = new Attempt(group.getMetadata().getNamespace(), group.getMetadata().getName());
        failures.onStart(attempt.key);
        try {
            var plan = looks.reconcile(attempt.namespace, attempt.name, attempt::rounds);
            failures.onSuccess(attempt.key);
            return plan;
        } catch (RuntimeException e) {
            failures.onFailure(attempt.key, e);
            failures.overdueError(attempt.key).filter(_ -> !attempt.reported)
                    .ifPresent(why -> reportFailure(group, why, e));
            throw e;
        }
    }

    private void reportFailure(ResourceGroup group, String why, RuntimeException cause) {
        try {
            reporter.failing(group, why);
        } catch (ApiException e) {
            cause.addSuppressed(e);
        }
    }

    /** Drops the state of a group that has been released. */
    void forget(ResourceGroup group) {
        looks.forget(group.getMetadata().getNamespace(), group.getMetadata().getName());
        agents.ifPresent(registry -> registry.removeGroup(group.getMetadata().getUid()));
    }

    private record StepFailure(Step step, ApiException error) {}

    /** The state of one reconciliation. */
    private final class Attempt {
        private final String namespace;
        private final String name;
        private final String key;
        private FailedSteps skipped = FailedSteps.NONE;
        private Optional<StepFailure> stepFailure = Optional.empty();
        private boolean reported;

        private Attempt(String namespace, String name) {
            this.namespace = namespace;
            this.name = name;
            key = namespace + "/" + name;
        }

        private Optional<Plan> rounds() {
            looks.discardUnfinishedPass(namespace, name);
            for (int round = 0; round < ROUNDS; round++) {
                var reads = new OptionalReads(failures.isPersistent(key));
                var decided = looks.evaluate(namespace, name, new GroupEvaluator.Tolerance(reads, skipped));
                if (decided.isEmpty()) {
                    return Optional.empty();
                }
                var state = decided.get().observation().state();
                if (state.recorded() instanceof Recorded.Present(var record, var _)) {
                    agents.ifPresent(registry -> registry.updateGroup(state.declared(), record));
                }
                if (decided.get().plan().steps().isEmpty()) {
                    return finish(decided.get(), reads);
                }
                act(decided.get());
            }
            return Optional.empty();
        }

        private Optional<Plan> finish(Decision decision, OptionalReads reads) {
            var plan = decision.plan();
            var awaited = plan.report().fences();
            fences.waits(key, awaited);
            var error = stepFailure.map(StepFailure::error).or(reads::error).filter(_ -> !plan.released());
            var delay = looks.statusDelay(decision).filter(_ -> error.isEmpty());
            var current = true;
            if (!plan.released() && delay.isEmpty()) {
                var report = withErrors(plan.report(), reads.error().isPresent());
                if (error.isEmpty() && canWait(decision)) {
                    delay = statusWrites.tryBegin();
                    current = delay.isPresent() || reportInTurn(report, decision);
                } else {
                    current = report(report, decision);
                }
            }
            if (!decision.mode().isCached()) {
                // The events of these fences may never come, so the group that waits for them reconciles them.
                awaited.forEach(decision.mode() == ReadMode.LIVE ? fences::look : fences::lookIfTold);
            }
            if (error.isPresent()) {
                throw error.get();
            }
            return current ? Optional.of(delay.map(plan::within).orElse(plan)) : Optional.empty();
        }

        /** A live pass is limited by its permit, and a change of readiness is never postponed. */
        private boolean canWait(Decision decision) {
            var seen = decision.observation();
            return decision.mode().isCached()
                    && GroupEvaluator.isReady(decision.plan()) == Reporter.saysReady(seen.group())
                    && !reporter.told(decision.plan().report(), seen);
        }

        private boolean reportInTurn(Report report, Decision decision) {
            try {
                return report(report, decision);
            } finally {
                statusWrites.end();
            }
        }

        private Report withErrors(Report report, boolean readFailed) {
            return stepFailure.filter(this::isLasting)
                    .map(f -> FailureConditions.writeRefused(report, f.step(), f.error().getMessage()))
                    .or(() -> failures.overdueError(key).filter(_ -> readFailed)
                            .map(why -> FailureConditions.readFailed(report, why)))
                    .orElse(report);
        }

        private boolean isLasting(StepFailure failure) {
            return failure.error().refused() || failures.isPersistent(key);
        }

        /** Applies the steps in order. The first one that meets a conflict or an error ends the round. */
        private void act(Decision decision) {
            var seen = decision.observation();
            for (var step : decision.plan().steps()) {
                try {
                    if (!actor.using(decision.api()).take(step, seen)) {
                        LOG.debug("Step {} of group {} met a conflict; planning again", step.getClass().getSimpleName(),
                                key);
                        looks.onConflict(namespace, name, step);
                        return;
                    }
                } catch (ApiException e) {
                    onStepFailed(new StepFailure(step, e), decision);
                    return;
                }
                looks.onStepApplied(seen.group());
                announce(step, seen);
            }
        }

        /** Returns normally if the next plan can skip the step. */
        private void onStepFailed(StepFailure failure, Decision decision) {
            var more = skipped.with(failure.step()).filter(_ -> isLasting(failure));
            if (more.isEmpty()) {
                stepFailure = Optional.of(failure);
                if (isLasting(failure)) {
                    report(withErrors(decision.plan().report(), false), decision);
                }
                throw failure.error();
            }
            skipped = more.get();
            stepFailure = stepFailure.or(() -> Optional.of(failure));
            looks.discardUnfinishedPass(namespace, name);
        }

        /** Returns false if the group has changed since it was read. */
        private boolean report(Report report, Decision decision) {
            reported = true;
            try {
                reporter.using(decision.api()).tell(report, decision.observation());
                return true;
            } catch (ApiException e) {
                if (e.overtaken()) {
                    return false;
                }
                throw e;
            }
        }
    }

    private void announce(Step step, Observation seen) {
        var group = seen.group();
        switch (step) {
            case Step.WriteRecord s when s.change().told() ->
                events.tell(group, s.change().warning(), s.change().name(), s.message());
            case Step.StampPod s -> events.tell(group, false,
                    s.pod().epoch().isPresent() ? "EpochRestored" : "Adopted", s.pod().name() + " " + s.reason());
            case Step.DeletePod s when !seen.state().surroundings().nextPods().isCompletedRun(s.pod()) ->
                events.tell(group, false, "Stopping", "Deleting pod " + s.pod().name() + ": " + s.reason());
            case Step.AskFence s -> events.tell(group, true, "FenceAsked",
                    "Requested fencing of node " + s.node() + ": " + s.reason());
            case Step.DeletePod _,Step.AskSeal _,Step.WriteRecord _,Step.OpenGate _,Step.ForceDeletePod _,Step.WriteNodeRecord _,Step.ShowEpoch _,Step.HoldPod _,Step.LetPodGo _,Step.LetRecordGo _,Step.FailPod _,Step.WakeWorkload _ ->
                LOG.info("Applied step {} to group {}/{}: {}", step.getClass().getSimpleName(),
                        group.getMetadata().getNamespace(), group.getMetadata().getName(), step.reason());
        }
    }
}
