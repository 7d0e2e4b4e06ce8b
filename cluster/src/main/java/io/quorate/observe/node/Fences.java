package io.quorate.observe.node;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Node;
import io.quorate.api.v1alpha1.FenceAttempt;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.FencingMethodType;
import io.quorate.api.v1alpha1.MachineSpec;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.NodeFenceStatus;
import io.quorate.core.fence.FenceState.Attempt;
import io.quorate.core.fence.FenceState.Result;
import io.quorate.core.fence.FenceState.Verdict;
import io.quorate.core.reason.Reason;
import io.quorate.core.record.Evidence;
import io.quorate.core.record.Machine;
import io.quorate.core.state.ObservedFence;
import io.quorate.core.state.ObservedNode.Fencer;
import io.quorate.observe.heartbeat.Heartbeats;
import io.quorate.observe.policy.LabelSelectors;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads NodeFences, and which methods can fence a node. */
public final class Fences {

    /** Reasons to fence a node that answers: a stop that does not come to an end, and a person who tries a method out. */
    private static final Set<Reason> URGENT = Set.of(Reason.StopOverdue, Reason.ByHand);

    private static final Set<ObservedFence.State> CARRIED_OUT = EnumSet.of(ObservedFence.State.RUNNING,
            ObservedFence.State.SUCCEEDED);

    static final Comparator<NodeFence> OLDEST_FIRST = Comparator
            .<NodeFence, String>comparing(f -> f.getMetadata().getCreationTimestamp())
            .thenComparing(f -> f.getMetadata().getName());

    private Fences() {}

    /**
     * The fences of a node that matter to a group: those that may speak of its pods, and one for each boot that is being fenced,
     * or was. A lost node has one for each of its groups.
     */
    public static List<NodeFence> of(String node, List<NodeFence> all, Set<String> pods) {
        var boots = new HashSet<String>();
        return all.stream().filter(f -> f.getSpec() != null && node.equals(f.getSpec().node())).sorted(OLDEST_FIRST)
                .filter(f -> f.getSpec().attestation() != null || covers(f, pods) || tried(f)
                        || isCarriedOut(f) && boots.add(f.getSpec().bootId()))
                .toList();
    }

    /** Returns whether the fence is in progress or has succeeded. */
    public static boolean isCarriedOut(NodeFence fence) {
        return CARRIED_OUT.contains(state(condition(fence)));
    }

    private static boolean covers(NodeFence fence, Set<String> pods) {
        var covers = fence.getSpec().covers();
        return covers != null && !Collections.disjoint(covers, pods);
    }

    /** @param boot in which the node is, if there is one */
    static ObservedFence sight(NodeFence fence, Optional<String> boot, Heartbeats heartbeats,
            List<FencingMethod> methods) {
        var spec = fence.getSpec();
        var succeeded = condition(fence);
        return new ObservedFence(fence.getMetadata().getName(), machine(spec.machine(), spec.bootId()),
                Set.copyOf(Optional.ofNullable(spec.covers()).orElse(List.of())),
                spec.attestation() == null ? Evidence.Kind.NodeFenced : Evidence.Kind.Attested,
                // Its own status says so only after the next look at it.
                boot.filter(b -> !b.equals(spec.bootId())).isEmpty() && outlived(fence, heartbeats)
                        ? ObservedFence.State.CONTRADICTED
                        : state(succeeded),
                succeeded.map(Condition::getMessage).orElse(""),
                Instant.parse(fence.getMetadata().getCreationTimestamp()), urgent(fence),
                attemptInProgress(fence, methods));
    }

    private static Optional<String> attemptInProgress(NodeFence fence, List<FencingMethod> methods) {
        return attempts(fence).stream().filter(a -> a.result() == Result.Running)
                .flatMap(a -> methods.stream()
                        .filter(m -> m.getSpec() != null && m.getMetadata().getName().equals(a.method()))
                        .map(FenceReading::method)
                        .map(m -> m.name() + ", attempt " + a.number() + " of " + m.attempts() + ", until "
                                + a.began().plus(m.timeout()).truncatedTo(ChronoUnit.SECONDS)))
                .findFirst();
    }

    /**
     * Those on which a proof may rest as they are now: the node may have been heard of again since it was told.
     *
     * @param ask for one, by its name
     */
    public static List<NodeFence> confirmed(List<NodeFence> told, Predicate<NodeFence> proof,
            Function<String, Optional<NodeFence>> ask) {
        return told.stream().flatMap(f -> proof.test(f) ? ask.apply(f.getMetadata().getName()).stream() : Stream.of(f))
                .toList();
    }

    /** Whether it is said to have proven the end of one of these pods. */
    public static boolean proves(NodeFence fence, Set<String> pods) {
        return covers(fence, pods) && state(condition(fence)) == ObservedFence.State.SUCCEEDED;
    }

    /** Whether the node is to be fenced though it answers. */
    static boolean urgent(NodeFence fence) {
        return Reason.parse(fence.getSpec().reason()).filter(URGENT::contains).isPresent();
    }

    /** The last renewal of the node's Lease when a person's word was first seen. */
    static Optional<String> renewal(NodeFence fence) {
        return Optional.ofNullable(fence.getStatus()).map(NodeFenceStatus::leaseRenewTime);
    }

    /** Whether the node has renewed its Lease since a person said that it is off. */
    static boolean outlived(NodeFence fence, Heartbeats heartbeats) {
        return renewal(fence).filter(t -> heartbeats.renewedSince(fence.getSpec().node(), t)).isPresent();
    }

    /** The condition that is the evidence. */
    public static Optional<Condition> condition(NodeFence fence) {
        return fence.getStatus() == null || fence.getStatus().conditions() == null
                ? Optional.empty()
                : fence.getStatus().conditions().stream().filter(c -> "Succeeded".equals(c.getType())).findFirst();
    }

    /** Whether nothing is decided about it yet. */
    public static boolean undecided(NodeFence fence) {
        return condition(fence).filter(c -> !"Unknown".equals(c.getStatus())).isEmpty();
    }

    /** Whether an attempt is written down, which may have begun or not. */
    public static boolean tried(NodeFence fence) {
        return fence.getStatus() != null && fence.getStatus().attempts() != null
                && !fence.getStatus().attempts().isEmpty();
    }

    /** Whether it is said to have fenced the node for another fence, too. */
    public static boolean serves(NodeFence fence, NodeFence other) {
        return attempts(fence).stream().anyMatch(
                a -> a.result() == Result.Succeeded && a.serves().contains(other.getMetadata().getUid()));
    }

    /** What was tried, as it is written; {@link Attempts} know for how long. */
    static List<Attempt> attempts(NodeFence fence) {
        return fence.getStatus() == null || fence.getStatus().attempts() == null
                ? List.of()
                : fence.getStatus().attempts().stream().map(Fences::attempt).toList();
    }

    private static Attempt attempt(FenceAttempt written) {
        return new Attempt(written.method(), written.number(), Instant.parse(written.startTime()),
                Optional.ofNullable(written.completionTime()).map(Instant::parse), Result.valueOf(written.result()),
                Optional.ofNullable(written.message()).orElse(""),
                Optional.ofNullable(written.serves()).orElse(List.of()), Duration.ZERO);
    }

    private static ObservedFence.State state(Optional<Condition> succeeded) {
        return switch (succeeded.map(Condition::getStatus).orElse("Unknown")) {
            case "True" -> ObservedFence.State.SUCCEEDED;
            case "False" -> succeeded.filter(c -> Verdict.Contradicted.name().equals(c.getReason())).isPresent()
                    ? ObservedFence.State.CONTRADICTED
                    : ObservedFence.State.FAILED;
            default -> refused(succeeded) ? ObservedFence.State.FAILED : ObservedFence.State.RUNNING;
        };
    }

    /** Whether the API server lets no method begin that is left. They are tried on; a person may be quicker. */
    static boolean refused(NodeFence fence) {
        return refused(condition(fence));
    }

    private static boolean refused(Optional<Condition> succeeded) {
        return succeeded.filter(c -> Reason.MethodsRefused.matches(c.getReason())).isPresent();
    }

    /** The machine and boot that is to have ended. */
    public static Machine machine(MachineSpec spec, String bootId) {
        return spec == null
                ? new Machine("", "", "", "", bootId)
                : new Machine(text(spec.nodeUid()), text(spec.systemUuid()), text(spec.machineId()),
                        text(spec.providerId()), bootId);
    }

    private static String text(String value) { return value == null ? "" : value; }

    /**
     * The best of the methods that select the node; a person once one is asked, and nothing else would follow.
     *
     * @param fences of that node
     */
    static Fencer fencer(Optional<Node> node, List<FencingMethod> all, List<NodeFence> fences) {
        var methods = selecting(node, all, node.isPresent() ? List.of() : fences);
        var asked = fences.stream().flatMap(f -> attempts(f).stream()).filter(a -> a.result() == Result.Running)
                .map(a -> methods.stream().dropWhile(m -> !m.getMetadata().getName().equals(a.method())).toList())
                .anyMatch(rest -> !rest.isEmpty()
                        && rest.stream().allMatch(m -> m.getSpec().type() == FencingMethodType.Person));
        return asked
                ? Fencer.PERSON
                : methods.stream()
                        .map(m -> broken(m)
                                ? Fencer.BROKEN
                                : m.getSpec().type() == FencingMethodType.Person ? Fencer.PERSON : Fencer.METHOD)
                        .max(Comparator.naturalOrder()).orElse(Fencer.NOTHING);
    }

    /** Whether it is known that the method, as it is declared now, could not be used. */
    public static boolean broken(FencingMethod method) {
        return Optional.ofNullable(method.getStatus())
                .filter(s -> Objects.equals(s.observedGeneration(), method.getMetadata().getGeneration())).stream()
                .flatMap(s -> Optional.ofNullable(s.conditions()).orElse(List.of()).stream())
                .anyMatch(c -> c.getType().equals("Ready") && c.getStatus().equals("False"));
    }

    /**
     * Methods that select the node, in the order in which they are tried. Labels of one that is gone are not known any more: what was
     * begun for it has selected it.
     *
     * @param fences of that node
     */
    public static List<FencingMethod> selecting(Optional<Node> node, List<FencingMethod> all, List<NodeFence> fences) {
        var begun = fences.stream().filter(f -> !asksAbout(f, node)).flatMap(f -> attempts(f).stream())
                .map(Attempt::method).collect(Collectors.toSet());
        return all.stream().filter(m -> m.getSpec() != null)
                .filter(m -> selects(m.getSpec().nodeSelector(), node) || begun.contains(m.getMetadata().getName()))
                .sorted(Comparator.<FencingMethod, Integer>comparing(
                        m -> m.getSpec().order() == null ? 100 : m.getSpec().order())
                        .thenComparing(m -> m.getMetadata().getName()))
                .toList();
    }

    private static boolean asksAbout(NodeFence fence, Optional<Node> node) {
        var uid = machine(fence.getSpec().machine(), "").nodeUid();
        return node.filter(n -> uid.isEmpty() || uid.equals(n.getMetadata().getUid())).isPresent();
    }

    /** For a node that is gone are only methods for all nodes. */
    private static boolean selects(LabelSelector selector, Optional<Node> node) {
        if (selector == null || node.isEmpty()) {
            return selector == null;
        }
        return LabelSelectors.matches(selector, node.get().getMetadata().getLabels());
    }
}
