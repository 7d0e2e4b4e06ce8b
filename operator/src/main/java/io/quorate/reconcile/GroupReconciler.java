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
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.core.Plan;
import io.quorate.port.objects.Unreadable;
import io.quorate.report.Reporter;
import io.quorate.watch.EventSources;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Connects {@link GroupLoop} to the operator SDK, which provides the work queue, the retries and the finalizer. */
@ControllerConfiguration(name = "resourcegroups", finalizerName = Names.RELEASE, generationAwareEventProcessing = false, maxReconciliationInterval = @MaxReconciliationInterval(interval = 5, timeUnit = TimeUnit.MINUTES))
@GradualRetry(maxAttempts = Integer.MAX_VALUE, initialInterval = 500, maxInterval = 5000)
public final class GroupReconciler implements Reconciler<ResourceGroup>, Cleaner<ResourceGroup> {

    private static final Duration SOON = Duration.ofMillis(200);

    private final GroupLoop loop;
    private final Reporter reporter;
    private final EventSources eventSources;
    private final Consumer<ResourceGroup> release;

    /** @param release takes the operator's finalizer off a group; the framework would write back all that is not kept */
    public GroupReconciler(GroupLoop loop, Reporter reporter, EventSources eventSources,
            Consumer<ResourceGroup> release) {
        this.loop = loop;
        this.reporter = reporter;
        this.eventSources = eventSources;
        this.release = release;
    }

    @Override
    public UpdateControl<ResourceGroup> reconcile(ResourceGroup group, Context<ResourceGroup> context) {
        var unreadable = Unreadable.why(group);
        if (unreadable.isPresent()) {
            reporter.unreadable(group, unreadable.get());
            return UpdateControl.noUpdate();
        }
        return again(run(group)).map(d -> UpdateControl.<ResourceGroup>noUpdate().rescheduleAfter(d))
                .orElseGet(UpdateControl::noUpdate);
    }

    @Override
    public DeleteControl cleanup(ResourceGroup group, Context<ResourceGroup> context) {
        var unreadable = Unreadable.why(group);
        if (unreadable.isPresent()) {
            reporter.unreadable(group, unreadable.get());
            return DeleteControl.noFinalizerRemoval();
        }
        var plan = run(group);
        if (plan.filter(Plan::released).isPresent()) {
            loop.forget(group);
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
    private Optional<Plan> run(ResourceGroup group) {
        return Retried.telling(group, () -> loop.run(group));
    }

    @Override
    public List<EventSource<?, ResourceGroup>> prepareEventSources(EventSourceContext<ResourceGroup> context) {
        return eventSources.forGroups(context);
    }
}
