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
import io.quorate.port.objects.Unreadable;
import io.quorate.watch.EventSources;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Connects {@link GroupLoop} to the operator SDK, which provides the work queue, the retries and the finalizer. */
@ControllerConfiguration(name = "resourcegroups", finalizerName = Names.RELEASE, generationAwareEventProcessing = false, maxReconciliationInterval = @MaxReconciliationInterval(interval = 5, timeUnit = TimeUnit.MINUTES))
@GradualRetry(maxAttempts = Integer.MAX_VALUE, initialInterval = 500, maxInterval = 5000)
public final class GroupReconciler implements Reconciler<ResourceGroup>, Cleaner<ResourceGroup> {

    private final GroupLoop loop;
    private final EventSources eventSources;
    private final Consumer<ResourceGroup> release;

    /** @param release takes the operator's finalizer off a group; the framework would write back all that is not kept */
    public GroupReconciler(GroupLoop loop, EventSources eventSources, Consumer<ResourceGroup> release) {
        this.loop = loop;
        this.eventSources = eventSources;
        this.release = release;
    }

    @Override
    public UpdateControl<ResourceGroup> reconcile(ResourceGroup group, Context<ResourceGroup> context) {
        var control = UpdateControl.<ResourceGroup>noUpdate();
        // A longer delay would replace the periodic reconciliation, which reads the objects that have no watch.
        return run(group).requeueAfter().filter(delay -> delay.compareTo(TrackedGroup.RESYNC_INTERVAL) < 0)
                .map(control::rescheduleAfter).orElse(control);
    }

    @Override
    public DeleteControl cleanup(ResourceGroup group, Context<ResourceGroup> context) {
        var done = run(group);
        if (done.outcome() == Progress.Outcome.RELEASED) {
            release.accept(group);
        }
        var control = DeleteControl.noFinalizerRemoval();
        return done.requeueAfter().map(control::rescheduleAfter).orElse(control);
    }

    private Progress.Done run(ResourceGroup group) {
        var unreadable = Unreadable.why(group);
        if (unreadable.isPresent()) {
            loop.reporter.unreadable(group, unreadable.get());
            return new Progress.Done(Progress.Outcome.SETTLED, Optional.empty());
        }
        return Retried.telling(group, () -> loop.run(group));
    }

    @Override
    public List<EventSource<?, ResourceGroup>> prepareEventSources(EventSourceContext<ResourceGroup> context) {
        return eventSources.forGroups(context);
    }
}
