package io.quorate.core.proof;

import io.quorate.core.owners.Situation;
import io.quorate.core.reason.Reason;
import io.quorate.core.record.Evidence;
import io.quorate.core.record.Instance;
import io.quorate.core.record.Lists;
import io.quorate.core.record.Machine;
import io.quorate.core.record.NodeRecord;
import io.quorate.core.record.Sentences;
import io.quorate.core.state.ObservedFence;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.step.Step;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Asks for a fence of a node: the smallest way first. What was not deleted is deleted before; what stops by itself in
 * time needs none.
 */
public final class Fencing {

    private Fencing() {}

    public static List<Step> steps(Situation s) {
        if (!s.declared().accepts(Evidence.Kind.NodeFenced)) {
            return List.of();
        }
        var steps = new ArrayList<Step>();
        for (var node : s.state().nodes().values()) {
            if (wanted(s, node)) {
                steps.addAll(ask(s, node, uncovered(s, node)));
            }
        }
        return steps;
    }

    /** Whether the group is about to ask for a fence of this boot of the node. */
    public static boolean wanted(Situation s, ObservedNode node) {
        return settledDown(s, node) && s.declared().accepts(Evidence.Kind.NodeFenced) && node.fenceable()
                && !uncovered(s, node).isEmpty();
    }

    /** Who deletes a Node object may have it registered anew: its machine is not switched off for that at once. */
    private static boolean settledDown(Situation s, ObservedNode node) {
        return node.exists() || node.record().filter(r -> r.recovery() == NodeRecord.Recovery.DOWN)
                .filter(r -> !r.since().plus(s.state().grace()).isAfter(s.state().now())).isPresent();
    }

    /** What has to be proven there. */
    private static List<Instance> doubtful(Situation s, ObservedNode node) {
        return s.record().unsettled(i -> i.node().equals(node.name()) && needed(s, i));
    }

    /** The machine to be fenced: the one that is there, or, without a Node object, the one that was let through to. */
    private static Optional<Machine> machine(Situation s, ObservedNode node) {
        return node.exists()
                ? Optional.of(node.machine())
                : doubtful(s, node).stream().map(Instance::machine).filter(m -> !m.bootId().isEmpty()).findFirst();
    }

    /** What has to be proven of that machine, and no fence of its boot speaks of. */
    private static Set<String> uncovered(Situation s, ObservedNode node) {
        var doubtful = doubtful(s, node);
        if (doubtful.isEmpty()) {
            return Set.of();
        }
        var machine = machine(s, node);
        var uids = new TreeSet<String>();
        doubtful.stream().filter(i -> node.exists() || machine.filter(i.machine()::equals).isPresent())
                .forEach(i -> uids.add(i.podUid()));
        // One that was asked for a silence came to nothing when the node was back, and a stop may hang there since.
        believed(s, node).stream().filter(f -> machine.filter(f.machine()::equals).isPresent())
                .filter(f -> f.urgent() || s.silent(node.name())).forEach(f -> uids.removeAll(f.covers()));
        return uids;
    }

    private static List<Step> ask(Situation s, ObservedNode node, Set<String> uids) {
        var machine = machine(s, node).orElseThrow();
        var boot = machine.bootId();
        var noted = node.record().filter(r -> r.bootId().equals(boot) && !r.fencedBoot().equals(boot));
        // Noted first, under the node record's version: a claim on the node in this boot then fails. A boot that is over
        // is claimed by nobody.
        return noted.isPresent()
                ? List.of(new Step.WriteNodeRecord(noted.get().fencing(boot), "the node is about to be fenced"))
                : List.of(new Step.AskFence(node.name(), machine, uids, s.declared().priority(),
                        why(s, node)));
    }

    private static Reason why(Situation s, ObservedNode node) {
        return s.silent(node.name()) ? s.state().standing(node.name()).reason() : Reason.StopOverdue;
    }

    /** Whether nothing but a fence will prove its end; one of another machine would not. */
    public static boolean needed(Situation s, Instance instance) {
        var deleted = s.pod(instance).map(ObservedPod::deleted).orElse(true);
        return deleted && !s.replaced(instance) && !s.sealable(instance)
                && (s.silent(instance.node()) && instance.bootAtDelete().isPresent()
                        // A node that answers is not switched off because nobody knows who wrote what it says.
                        || overdue(s, instance) && s.pod(instance).filter(ObservedPod::endedByUnknown).isEmpty());
    }

    /** The node answers, and the stop does not come to an end. Of a silent one nobody knows. */
    public static boolean overdue(Situation s, Instance instance) {
        return !instance.settled() && s.node(instance.node())
                .filter(n -> n.heartbeat().isAlive(s.state().downAfter())).isPresent()
                && deadline(s, instance).filter(d -> !d.isAfter(s.state().now())).isPresent();
    }

    public static Optional<Instant> deadline(Situation s, Instance instance) {
        return s.pod(instance).flatMap(ObservedPod::deletedAt).map(t -> t.plus(s.declared().fencing().stopTimeout()));
    }

    /** What keeps a fence from being evidence yet, in words. */
    static String progress(Situation s, ObservedNode node, Instance instance) {
        return Sentences
                .join(covering(s, node, instance).stream()
                        .map(f -> Sentences.join("The state of NodeFence " + f.name() + " is "
                                + f.state().name().toLowerCase(Locale.ROOT) + ".", f.message()))
                        .toList());
    }

    /** Whether one may yet become evidence, or is about to. */
    public static boolean underWay(Situation s, ObservedNode node, Instance instance) {
        return Lists.any(covering(s, node, instance), f -> f.state() == ObservedFence.State.RUNNING
                || f.state() == ObservedFence.State.SUCCEEDED);
    }

    private static List<ObservedFence> covering(Situation s, ObservedNode node, Instance instance) {
        var boot = instance.bootAtDelete().orElse(node.machine().bootId());
        return Lists.filter(believed(s, node), f -> f.covers().contains(instance.podUid())
                && f.machine().bootId().equals(boot) && f.machine().sameMachine(instance.machine()));
    }

    /** Those of a kind that would be evidence for the group. */
    private static List<ObservedFence> believed(Situation s, ObservedNode node) {
        return Lists.filter(node.fences(), f -> s.declared().accepts(f.kind()));
    }
}
