package io.quorate.reconcile;

import io.fabric8.kubernetes.api.model.Node;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.MaxReconciliationInterval;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.retry.GradualRetry;
import io.quorate.act.FenceActor;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.OutOfServicePolicy;
import io.quorate.core.step.Refusal;
import io.quorate.observe.capacity.Barriers;
import io.quorate.observe.node.Fences;
import io.quorate.observe.node.Nodes;
import io.quorate.port.FencingApi;
import io.quorate.port.objects.OperatorScope;
import io.quorate.port.objects.Unreadable;
import io.quorate.report.Events;
import io.quorate.report.MethodView;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says of each fencing method whether it could be used, so that this is known before a node is lost. What it rests on is
 * not watched, for it may be of anybody's kind: it is asked for now and then, oftener while somebody may be mending it.
 */
@ControllerConfiguration(name = "fencingmethods", maxReconciliationInterval = @MaxReconciliationInterval(interval = 5, timeUnit = TimeUnit.MINUTES))
@GradualRetry(maxAttempts = Integer.MAX_VALUE, initialInterval = 500, maxInterval = 5000)
public final class FencingMethodReconciler implements Reconciler<FencingMethod> {

    private static final Duration UNTIL_NODES_ARE_KNOWN = Duration.ofSeconds(1);
    private static final Duration UNTIL_MENDED = Duration.ofSeconds(5);

    private final FencingApi api;
    private final FenceActor actor;
    private final Events events;
    private final Clock clock;
    private final String namespace;
    private final Supplier<List<Node>> nodes;
    private final Function<EventSourceContext<FencingMethod>, EventSource<?, FencingMethod>> selection;

    /**
     * @param nodes all of the cluster; none as long as they are not known
     * @param selection tells when what methods select may have changed
     */
    public FencingMethodReconciler(FencingApi api, FenceActor actor, Events events, Clock clock, String namespace,
            Supplier<List<Node>> nodes,
            Function<EventSourceContext<FencingMethod>, EventSource<?, FencingMethod>> selection) {
        this.api = api;
        this.actor = actor;
        this.events = events;
        this.clock = clock;
        this.namespace = namespace;
        this.nodes = nodes;
        this.selection = selection;
    }

    @Override
    public List<EventSource<?, FencingMethod>> prepareEventSources(EventSourceContext<FencingMethod> context) {
        return List.of(selection.apply(context));
    }

    @Override
    public UpdateControl<FencingMethod> reconcile(FencingMethod method, Context<FencingMethod> context) {
        var again = OperatorScope.isManagedBy(namespace, method)
                ? Retried.telling(method, () -> look(method))
                : Optional.<Duration>empty();
        return again.map(d -> UpdateControl.<FencingMethod>noUpdate().rescheduleAfter(d))
                .orElseGet(UpdateControl::noUpdate);
    }

    /** Says how it stands, if that is new. Returns when to look again, if that is soon. */
    Optional<Duration> look(FencingMethod method) {
        var unreadable = Unreadable.why(method);
        if (unreadable.isPresent()) {
            events.unreadable(method, unreadable.get());
            return Optional.empty();
        }
        var all = nodes.get();
        if (all.isEmpty()) {
            return Optional.of(UNTIL_NODES_ARE_KNOWN);
        }
        var chosen = all.stream().filter(n -> !Fences.selecting(Optional.of(n), List.of(method), List.of()).isEmpty())
                .toList();
        var selected = chosen.stream().map(n -> n.getMetadata().getName()).collect(Collectors.toSet());
        var trouble = actor.trouble(method, selected, spec -> all.stream().filter(n -> Barriers.selects(spec, n))
                .map(n -> n.getMetadata().getName()).collect(Collectors.toSet()));
        var hints = Stream.of(FenceActor.hint(method), method.getSpec().outOfService() == OutOfServicePolicy.AfterFence
                ? indistinct(chosen)
                : "").filter(h -> !h.isEmpty());
        tell(method, selected.size(), trouble, hints.collect(Collectors.joining("; ")));
        return trouble.map(t -> UNTIL_MENDED);
    }

    /** Nodes that are containers of one machine have its boot id, whenever they start. */
    private static String indistinct(List<Node> selected) {
        return selected.stream().filter(n -> !Nodes.machine(n).bootId().isEmpty())
                .collect(Collectors.groupingBy(n -> Nodes.machine(n).bootId(), TreeMap::new,
                        Collectors.mapping(n -> n.getMetadata().getName(), Collectors.toList())))
                .values().stream().filter(same -> same.size() > 1).findFirst()
                .map(same -> same.size() + " nodes have the same boot ID, including " + same.getFirst()
                        + " and " + same.get(1) + ", so Quorate cannot detect their reboots; after a fence, remove the"
                        + " out-of-service taint manually")
                .orElse("");
    }

    private void tell(FencingMethod method, int selected, Optional<Refusal> trouble, String hint) {
        var next = MethodView.of(method, selected, trouble, hint, clock.instant());
        if (next.equals(method.getStatus())) {
            return;
        }
        var changed = new FencingMethod();
        changed.setMetadata(method.getMetadata());
        changed.setSpec(method.getSpec());
        changed.setStatus(next);
        api.updateStatus(changed);
        trouble.filter(t -> !Fences.broken(method))
                .ifPresent(t -> events.tell(method, true, t.reason().name(), t.message()));
    }
}
