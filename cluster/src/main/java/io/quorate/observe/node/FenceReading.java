package io.quorate.observe.node;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.quorate.api.v1alpha1.FenceAttempt;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.FencingMethodType;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.OutOfServicePolicy;
import io.quorate.core.fence.FencePlan;
import io.quorate.core.fence.FenceState;
import io.quorate.core.fence.FenceState.Answer;
import io.quorate.core.fence.FenceState.Attempt;
import io.quorate.core.fence.FenceState.Method;
import io.quorate.core.fence.FenceState.Presence;
import io.quorate.core.fence.FenceState.Result;
import io.quorate.core.fence.FenceState.Verdict;
import io.quorate.core.fence.FenceState.Word;
import io.quorate.core.fence.FenceTaint;
import io.quorate.core.reason.Reason;
import io.quorate.observe.heartbeat.Heartbeats;
import io.quorate.observe.policy.Durations;
import io.quorate.port.FencingApi;
import io.quorate.port.cache.SingleFlight;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads all that is known about one NodeFence: the node, its Lease, the methods that select it, what was tried. */
public final class FenceReading {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    /** By its defaults Self Node Remediation takes a node for rebooted after 180 s, and with 50 workers after 318 s. */
    private static final Duration OF_OTHERS = Duration.ofMinutes(7);

    private final FencingApi api;
    private final Clock clock;
    private final Heartbeats heartbeats;
    private final Duration downAfter;
    private final BrakeReading brake;
    private final Attempts attempts;
    private final SingleFlight<Optional<Lease>> leases;

    public FenceReading(FencingApi api, Clock clock, Heartbeats heartbeats, Duration downAfter, BrakeReading brake) {
        this.brake = brake;
        this.api = api;
        this.clock = clock;
        this.heartbeats = heartbeats;
        this.downAfter = downAfter;
        attempts = new Attempts(heartbeats);
        leases = new SingleFlight<>(heartbeats::now);
    }

    /**
     * What is known now; nobody has been asked yet who carries an attempt out.
     *
     * @param all fences that there are
     * @param awaited whether a group waits for it
     */
    public FenceState of(List<NodeFence> all, NodeFence fence, Optional<Node> node, List<FencingMethod> methods,
            boolean awaited) {
        var name = fence.getSpec().node();
        leases.get(name, heartbeats.now(), () -> {
            var now = heartbeats.now();
            var lease = api.nodeLease(name);
            lease.ifPresentOrElse(l -> heartbeats.onRead(l, now), () -> heartbeats.onNotFound(name, now));
            return lease;
        });
        return heard(all, fence, node, methods, awaited);
    }

    /**
     * The same without a request: of the node counts what was heard last.
     *
     * @param all fences that there are
     */
    public FenceState heard(List<NodeFence> all, NodeFence fence, Optional<Node> node, List<FencingMethod> methods,
            boolean awaited) {
        var spec = fence.getSpec();
        var presence = presence(fence, node);
        attempts.see(all);
        var beside = all.stream().filter(f -> f.getSpec().node().equals(spec.node()))
                .filter(f -> !f.getMetadata().getUid().equals(fence.getMetadata().getUid())).toList();
        return new FenceState(clock.instant(), refuted(fence), Fences.refused(fence),
                Optional.ofNullable(spec.attestation()).map(a -> word(fence, a.by())),
                Fences.urgent(fence), awaited || byHand(fence), attempts.known(fence),
                presence,
                other(fence, beside),
                node.flatMap(n -> brake.of(fence, n, all, attempts)),
                beside.stream().filter(f -> sameBoot(f, fence))
                        .filter(Fences::undecided)
                        .map(f -> f.getMetadata().getUid()).limit(FenceAttempt.MOST_SERVED).toList(),
                served(fence, beside), attempts.of(fence),
                methods.stream().map(FenceReading::method).toList(), new Answer(Answer.Kind.NONE, ""),
                node.filter(n -> Nodes.outOfService(n, true)).map(n -> n.getMetadata().getName()),
                downAfter.plus(heartbeats.of(spec.node()).slack()));
    }

    /** What is to be done about the out-of-service taint that a method may ask for. */
    public FenceTaint taint(FenceState seen, FencePlan plan, Optional<Node> node, List<FencingMethod> methods) {
        var own = node.map(n -> Nodes.outOfService(n, true));
        return FenceTaint.of(seen.node(), plan.verdict(), new FenceTaint.Sight(own, wanted(plan, methods),
                node.filter(n -> Nodes.outOfService(n, false)).isPresent(),
                own.orElse(false) && seen.over() && left(node.get())));
    }

    private static boolean wanted(FencePlan plan, List<FencingMethod> methods) {
        return plan.attempts().stream().filter(a -> a.result() == Result.Succeeded).anyMatch(a -> methods.stream()
                .anyMatch(m -> m.getMetadata().getName().equals(a.method())
                        && m.getSpec().outOfService() == OutOfServicePolicy.AfterFence));
    }

    private boolean left(Node node) {
        var name = node.getMetadata().getName();
        return api.podsOn(name).stream().anyMatch(p -> p.getMetadata().getDeletionTimestamp() != null)
                || api.attached(name);
    }

    private Word word(NodeFence fence, String by) {
        return new Word(by, attempts.known(fence),
                Fences.renewal(fence).orElseGet(() -> heartbeats.renewal(fence.getSpec().node())),
                Fences.outlived(fence, heartbeats));
    }

    /** By a person: no group waits for it. */
    private static boolean byHand(NodeFence fence) {
        return operator(fence).isEmpty() || Reason.ByHand.matches(fence.getSpec().reason());
    }

    private Presence presence(NodeFence fence, Optional<Node> found) {
        var name = fence.getSpec().node();
        var spec = fence.getSpec();
        var asked = Fences.machine(spec.machine(), spec.bootId());
        var there = found.map(Nodes::machine);
        if (spec.machine() != null && there.filter(m -> !m.sameMachine(asked)).isPresent()) {
            return Presence.REPLACED;
        }
        if (there.filter(m -> !m.bootId().equals(asked.bootId())).isPresent()) {
            return Presence.ANEW;
        }
        var beat = heartbeats.of(name);
        if (found.isEmpty() || beat.isSilent(downAfter)) {
            return Presence.SILENT;
        }
        return beat.isAlive(downAfter) ? Presence.HEARD : Presence.UNPROVEN;
    }

    private static Optional<String> refuted(NodeFence fence) {
        return Fences.condition(fence).filter(c -> Verdict.Contradicted.name().equals(c.getReason()))
                .map(Condition::getMessage);
    }

    private Optional<Attempt> served(NodeFence fence, List<NodeFence> beside) {
        return beside.stream().filter(f -> sameBoot(f, fence)).filter(f -> refuted(f).isEmpty())
                .flatMap(f -> attempts.of(f).stream())
                .filter(a -> a.result() == Result.Succeeded && a.serves().contains(fence.getMetadata().getUid()))
                .findFirst();
    }

    private static boolean sameBoot(NodeFence one, NodeFence other) {
        return Fences.machine(one.getSpec().machine(), one.getSpec().bootId())
                .equals(Fences.machine(other.getSpec().machine(), other.getSpec().bootId()));
    }

    /** The one that is carried out, or begins first: it serves the others, which would each begin at the same time. */
    private static Optional<String> other(NodeFence fence, List<NodeFence> beside) {
        var running = beside.stream()
                .filter(f -> Fences.attempts(f).stream().anyMatch(a -> a.result() == Result.Running));
        var first = beside.stream().filter(f -> sameBoot(f, fence) && sameOperator(f, fence) && Fences.undecided(f))
                .filter(f -> Fences.OLDEST_FIRST.compare(f, fence) < 0).sorted(Fences.OLDEST_FIRST);
        return Stream.concat(running, first).map(f -> f.getMetadata().getName()).findFirst();
    }

    private static boolean sameOperator(NodeFence one, NodeFence other) {
        return operator(one).equals(operator(other));
    }

    private static Optional<String> operator(NodeFence fence) {
        return Optional.ofNullable(fence.getMetadata().getLabels()).map(l -> l.get(Names.OPERATOR_LABEL));
    }

    static Method method(FencingMethod method) {
        var spec = method.getSpec();
        return new Method(method.getMetadata().getName(), Optional.ofNullable(spec.attempts()).orElse(1),
                Optional.ofNullable(spec.timeout()).map(Durations::parse)
                        .orElse(spec.type() == FencingMethodType.RemediationTemplate ? OF_OTHERS : TIMEOUT));
    }
}
