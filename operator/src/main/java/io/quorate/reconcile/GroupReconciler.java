package io.quorate.reconcile;

import io.javaoperatorsdk.operator.api.reconciler.Cleaner;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.MaxReconciliationInterval;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.retry.GradualRetry;
import io.quorate.act.Actor;
import io.quorate.agents.AgentRegistry;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.core.Plan;
import io.quorate.core.report.Report;
import io.quorate.core.state.Recorded;
import io.quorate.core.step.Step;
import io.quorate.port.ApiException;
import io.quorate.port.cache.ReadMode;
import io.quorate.port.objects.Unreadable;
import io.quorate.reconcile.GroupEvaluator.Decision;
import io.quorate.report.Events;
import io.quorate.report.Reporter;
import io.quorate.watch.EventSources;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One group at a time: observe, plan, act, until nothing is left to do; then report. */
@ControllerConfiguration(name = "resourcegroups", finalizerName = Names.RELEASE, generationAwareEventProcessing = false, maxReconciliationInterval = @MaxReconciliationInterval(interval = 5, timeUnit = TimeUnit.MINUTES))
@GradualRetry(maxAttempts = Integer.MAX_VALUE, initialInterval = 500, maxInterval = 5000)
public final class GroupReconciler implements Reconciler<ResourceGroup>, Cleaner<ResourceGroup> {

    private static final Logger LOG = LoggerFactory.getLogger(GroupReconciler.class);
    /** Steps in one go; a group that needs more takes them in the next. */
    private static final int ROUNDS = 32;
    /** Failures in a row that are told: what passes by itself has mostly done so by then. */
    private static final int OFTEN = 3;
    private static final Duration SOON = Duration.ofMillis(200);

    private final GroupEvaluator looks;
    private final Actor actor;
    private final Reporter reporter;
    private final Events events;
    private final EventSources eventSources;
    private final NodeFenceReconciler fences;
    private final Consumer<ResourceGroup> release;
    private final Optional<AgentRegistry> agents;

    /**
     * @param release takes the operator's finalizer off a group; the framework would write back all that is not kept
     * @param agents is told of each group that was looked at
     */
    public GroupReconciler(GroupEvaluator looks, Actor actor, Reporter reporter, Events events,
            EventSources eventSources,
            NodeFenceReconciler fences, Consumer<ResourceGroup> release, Optional<AgentRegistry> agents) {
        this.looks = looks;
        this.actor = actor;
        this.reporter = reporter;
        this.events = events;
        this.eventSources = eventSources;
        this.fences = fences;
        this.release = release;
        this.agents = agents;
    }

    @Override
    public UpdateControl<ResourceGroup> reconcile(ResourceGroup group, Context<ResourceGroup> context) {
        var unreadable = Unreadable.why(group);
        if (unreadable.isPresent()) {
            reporter.unreadable(group, unreadable.get());
            return UpdateControl.noUpdate();
        }
        return again(run(group, context)).map(d -> UpdateControl.<ResourceGroup>noUpdate().rescheduleAfter(d))
                .orElseGet(UpdateControl::noUpdate);
    }

    @Override
    public DeleteControl cleanup(ResourceGroup group, Context<ResourceGroup> context) {
        var unreadable = Unreadable.why(group);
        if (unreadable.isPresent()) {
            reporter.unreadable(group, unreadable.get());
            return DeleteControl.noFinalizerRemoval();
        }
        var plan = run(group, context);
        if (plan.filter(Plan::released).isPresent()) {
            looks.forget(group.getMetadata().getNamespace(), group.getMetadata().getName());
            agents.ifPresent(b -> b.removeGroup(group.getMetadata().getUid()));
            release.accept(group);
            return DeleteControl.noFinalizerRemoval();
        }
        return DeleteControl.noFinalizerRemoval()
                .rescheduleAfter(again(plan).orElse(Duration.ofSeconds(15)));
    }

    /** One that would sleep for days is looked at as often as the others: not all that matters is watched. */
    private static Optional<Duration> again(Optional<Plan> plan) {
        return plan.map(Plan::lookAgain).orElse(Optional.of(SOON))
                .filter(d -> d.compareTo(GroupEvaluator.RESYNC_INTERVAL) < 0);
    }

    /** The last plan, in which nothing was left to do; empty if there was more to do than fits in one go. */
    private Optional<Plan> run(ResourceGroup group, Context<ResourceGroup> context) {
        var meta = group.getMetadata();
        var failing = context.getRetryInfo().filter(r -> r.getAttemptCount() >= OFTEN).isPresent();
        return Retried.telling(group, () -> looks.reconcile(meta.getNamespace(), meta.getName(),
                () -> rounds(meta.getNamespace(), meta.getName(), failing)));
    }

    /** @param failing whether it has failed several times in a row */
    private Optional<Plan> rounds(String namespace, String name, boolean failing) {
        looks.discardUnfinishedPass(namespace, name);
        for (int round = 0; round < ROUNDS; round++) {
            var decided = looks.evaluate(namespace, name);
            if (decided.isEmpty()) {
                return Optional.empty();
            }
            var seen = decided.get().observation();
            var plan = decided.get().plan();
            if (seen.state().recorded() instanceof Recorded.Present(var record, var _)) {
                agents.ifPresent(b -> b.updateGroup(seen.state().declared(), record));
            }
            if (plan.steps().isEmpty()) {
                var awaited = plan.report().fences();
                fences.waits(namespace + "/" + name, awaited);
                var passing = looks.statusDelay(decided.get());
                var told = plan.released() || passing.isPresent() || report(plan.report(), decided.get());
                if (!decided.get().mode().isCached()) {
                    // Their own events may never come: who waits for a fence looks after it.
                    awaited.forEach(decided.get().mode() == ReadMode.LIVE ? fences::look : fences::lookIfTold);
                }
                return told ? Optional.of(passing.map(plan::within).orElse(plan)) : Optional.empty();
            }
            act(decided.get(), failing);
        }
        return Optional.empty();
    }

    /** In order; the first that no longer fits ends the round. */
    private void act(Decision decision, boolean failing) {
        var seen = decision.observation();
        for (var step : decision.plan().steps()) {
            if (!take(step, decision, failing)) {
                var meta = seen.group().getMetadata();
                LOG.debug("Step {} of group {}/{} met a conflict; planning again", step.getClass().getSimpleName(),
                        meta.getNamespace(), meta.getName());
                looks.onConflict(meta.getNamespace(), meta.getName(), step);
                return;
            }
            looks.onStepApplied(seen.group());
            tell(step, seen.group());
        }
    }

    private boolean take(Step step, Decision decision, boolean failing) {
        try {
            return actor.using(decision.api()).take(step, decision.observation());
        } catch (ApiException e) {
            if (e.refused() || failing) {
                report(Reporter.refused(decision.plan().report(), e.getMessage()), decision);
            }
            throw e;
        }
    }

    private void tell(Step step, ResourceGroup group) {
        switch (step) {
            case Step.WriteRecord s when s.change().told() ->
                events.tell(group, s.change().warning(), s.change().name(), s.message());
            case Step.StampPod s -> events.tell(group, false,
                    s.pod().epoch().isPresent() ? "EpochRestored" : "Adopted", s.pod().name() + " " + s.reason());
            case Step.DeletePod s ->
                events.tell(group, false, "Stopping", "Deleting pod " + s.pod().name() + ": " + s.reason());
            case Step.AskFence s -> events.tell(group, true, "FenceAsked",
                    "Requested fencing of node " + s.node() + ": " + s.reason());
            case Step.AskSeal _,Step.WriteRecord _,Step.OpenGate _,Step.ForceDeletePod _,Step.WriteNodeRecord _,Step.ShowEpoch _,Step.HoldPod _,Step.LetPodGo _,Step.LetRecordGo _,Step.FailPod _,Step.WakeWorkload _ ->
                LOG.info("Applied step {} to group {}/{}: {}", step.getClass().getSimpleName(),
                        group.getMetadata().getNamespace(), group.getMetadata().getName(), step.reason());
        }
    }

    private boolean report(Report report, Decision decision) {
        var seen = decision.observation();
        try {
            reporter.using(decision.api()).tell(report, seen);
            return true;
        } catch (ApiException e) {
            if (e.overtaken()) {
                return false;
            }
            throw e;
        }
    }

    @Override
    public List<EventSource<?, ResourceGroup>> prepareEventSources(EventSourceContext<ResourceGroup> context) {
        return eventSources.forGroups(context);
    }
}
