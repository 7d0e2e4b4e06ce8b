package io.quorate.observe.node;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.core.fence.FenceRateLimit;
import io.quorate.core.fence.FenceRateLimit.Waiting;
import io.quorate.core.fence.FenceState.Result;
import io.quorate.core.reason.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Reads which other nodes of a node's zone are being fenced. After a start of the operator nobody knows when fences began that
 * are over: they do not count, and those under way count as begun just now. Without its Node object a node is in no zone.
 *
 * @param share how many nodes of a zone may be fenced within a minute, in percent
 * @param nodes all of the cluster, as far as known
 */
public record BrakeReading(int share, Supplier<List<Node>> nodes) {

    private static final String ZONE = "topology.kubernetes.io/zone";

    /** Why the fence does not begin yet. Who tries a method out by hand is not held back. */
    Optional<String> of(NodeFence fence, Node node, List<NodeFence> all, Attempts attempts) {
        if (Reason.ByHand.matches(fence.getSpec().reason())) {
            return Optional.empty();
        }
        var zone = label(node, ZONE);
        var members = nodes.get().stream().filter(n -> label(n, ZONE).equals(zone)).map(n -> n.getMetadata().getName())
                .collect(Collectors.toSet());
        var own = label(fence, Names.OPERATOR_LABEL);
        var begun = new HashMap<String, Duration>();
        var waiting = new HashMap<String, Waiting>();
        var there = all.stream().filter(f -> members.contains(f.getSpec().node()))
                .filter(f -> f.getSpec().attestation() == null && label(f, Names.OPERATOR_LABEL).equals(own)).toList();
        for (var one : there) {
            attempts.begun(one, FenceRateLimit.WINDOW)
                    .ifPresent(t -> begun.merge(one.getSpec().node(), t, BrakeReading::longer));
            if (Fences.undecided(one)) {
                waiting.merge(one.getSpec().node(), waiting(one), BrakeReading::first);
            }
        }
        // A person may be waited for an hour: that holds up nobody else.
        there.stream()
                .filter(f -> Fences.attempts(f).stream().anyMatch(a -> a.result() == Result.Running && !a.refused()))
                .forEach(f -> waiting.remove(f.getSpec().node()));
        return FenceRateLimit.of(fence.getSpec().node(), zone.isEmpty() ? "the cluster" : "zone " + zone,
                members.size(), share, begun, List.copyOf(waiting.values()));
    }

    private static String label(HasMetadata object, String key) {
        return Optional.ofNullable(object.getMetadata().getLabels()).map(l -> l.get(key)).orElse("");
    }

    private static Waiting waiting(NodeFence fence) {
        var refused = Fences.refused(fence) || Fences.attempts(fence).stream()
                .anyMatch(a -> a.refused() || a.result() == Result.Refused);
        return new Waiting(fence.getSpec().node(), refused, Optional.ofNullable(fence.getSpec().priority()).orElse(0),
                Instant.parse(fence.getMetadata().getCreationTimestamp()));
    }

    private static Waiting first(Waiting one, Waiting other) {
        return new Waiting(one.node(), one.refused() || other.refused(), Math.max(one.priority(), other.priority()),
                one.since().isBefore(other.since()) ? one.since() : other.since());
    }

    private static Duration longer(Duration one, Duration other) { return one.compareTo(other) > 0 ? one : other; }
}
