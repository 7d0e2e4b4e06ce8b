package io.quorate.core.proof;

import io.quorate.core.owners.LateWrites;
import io.quorate.core.owners.Situation;
import io.quorate.core.record.Evidence;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Instance;
import io.quorate.core.record.Lists;
import io.quorate.core.record.Machine;
import io.quorate.core.state.ObservedContainer;
import io.quorate.core.state.ObservedFence;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.state.StopProof;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * What is proven about instances that the record does not yet know to be stopped. The rule of invariant 1: what is not
 * proven stopped counts as running.
 */
public final class Settlement {

    /** Says that the boot has ended in which the deletion was found. */
    private static final Set<Evidence.Kind> OF_A_BOOT = EnumSet.of(Evidence.Kind.NodeFenced,
            Evidence.Kind.OutOfService, Evidence.Kind.Attested, Evidence.Kind.NodeDeleted);
    private static final Machine NO_MACHINE = new Machine("", "", "", "", "");

    private Settlement() {}

    /** The record with all that is proven by now. */
    public static GroupRecord recorded(Situation s) {
        var next = revived(s).withInstances(i -> i.settled() ? refuted(s, i) : settle(s, located(s, i)));
        // A pod can end before it was admitted: its end is recorded before its finalizer goes, so that the claim that
        // another operator may be about to write for it fails.
        for (var pod : s.state().pods()) {
            if (pod.held() && next.instance(pod.uid()).isEmpty() && neverBound(pod)) {
                next = next.admit(pod.admitted("", NO_MACHINE, next.epoch(), s.state().now())
                        .stopped(proof(s, Evidence.Kind.NeverBound, "")));
            }
        }
        return next;
    }

    /** No evidence stands against a pod that was never deleted: its kubelet runs it, or will. */
    public static GroupRecord revived(Situation s) {
        return s.record().withInstances(i -> i.settled() && s.pod(i).filter(p -> !p.deleted()).isPresent()
                ? i.revived()
                : i);
    }

    /** Nor does what was said of a boot stand, once that very boot is heard of. */
    private static Instance refuted(Situation s, Instance instance) {
        return s.pod(instance).isPresent() && overtaken(s, instance)
                ? settle(s, instance.stopping(instance.deletedAt().orElse(s.state().now()),
                        instance.bootAtDelete().orElseThrow()))
                : instance;
    }

    private static boolean overtaken(Situation s, Instance instance) {
        return instance.evidence().filter(e -> OF_A_BOOT.contains(e.kind())).isPresent()
                && s.node(instance.node()).filter(n -> same(n, instance))
                        .filter(n -> instance.bootAtDelete().filter(boot -> heard(s, n, boot)).isPresent()).isPresent();
    }

    /**
     * Whether the node is heard of in this very boot: whatever is said of its end, it runs, and need not be Ready for
     * that. Its last renewal from before a fence is no renewal any more once it is old enough.
     */
    private static boolean heard(Situation s, ObservedNode node, String boot) {
        return node.exists() && node.machine().bootId().equals(boot)
                && node.heartbeat().isAlive(s.state().downAfter());
    }

    /**
     * A rebuilt record may name no node, or a late opening may have used another one. And a kubelet starts again in its
     * next boot what is not deleted: then it is the end of that boot that counts.
     */
    private static Instance located(Situation s, Instance instance) {
        var elsewhere = s.pod(instance).flatMap(ObservedPod::node).filter(n -> !n.equals(instance.node()));
        if (elsewhere.isPresent()) {
            return instance.boundTo(elsewhere.get(),
                    s.node(elsewhere.get()).map(ObservedNode::machine).orElse(NO_MACHINE));
        }
        return instance.state() != Instance.State.ADMITTED
                ? instance
                : s.node(instance.node()).filter(n -> same(n, instance)).map(ObservedNode::machine)
                        .filter(m -> !m.equals(instance.machine())).map(m -> onThat(s, instance, m)).orElse(instance);
    }

    /** A boot restarts each container once: the application has not failed for that. */
    private static Instance onThat(Situation s, Instance instance, Machine machine) {
        var there = instance.boundTo(instance.node(), machine);
        return machine.bootId().equals(instance.machine().bootId())
                ? there
                : there.restarted(instance.restarts() + s.pod(instance).map(p -> p.containers().size()).orElse(0));
    }

    private static Instance settle(Situation s, Instance instance) {
        var pod = s.pod(instance);
        if (pod.filter(Settlement::neverBound).isPresent()) {
            return instance.stopped(proof(s, Evidence.Kind.NeverBound, ""));
        }
        var node = s.node(instance.node());
        // A kubelet's word is worth something only if it is the kubelet of the machine that the instance ran on.
        if (pod.filter(StopProof::shows).isPresent() && node.filter(n -> same(n, instance)).isPresent()
                && !LateWrites.awaitsUnmount(s, instance)) {
            return instance.stopped(proof(s, Evidence.Kind.StopProof, ""));
        }
        // All that follows leaves the kubelet out of account: it would start again at its next boot what is not deleted.
        if (!pod.map(ObservedPod::deleted).orElse(true)) {
            return instance;
        }
        if (s.halted(instance) && !awaitsKubelet(s, instance)) {
            return instance.stopped(proof(s, Evidence.Kind.SelfFenced, ""));
        }
        return node.map(n -> ofNode(s, instance, pod, n)).orElse(instance);
    }

    /**
     * Returns whether a kubelet that has outlived the votes still has time to stop the pod, in case agent and guard are both dead. An
     * agent that has sealed is alive. A kubelet that fell silent before it started any container has nothing to stop, and a watchdog
     * needs neither process.
     */
    private static boolean awaitsKubelet(Situation s, Instance instance) {
        var started = s.pod(instance).filter(p -> Lists.any(p.containers(), ObservedContainer::everStarted))
                .isPresent();
        return !s.state().agents().lease().sealedByHolder() && !LateWrites.isWatched(s, instance)
                && s.outlives(instance.node())
                && (started || !s.silent(instance.node())) && hasTimeToStop(s, instance);
    }

    private static Instance ofNode(Situation s, Instance instance, Optional<ObservedPod> pod, ObservedNode node) {
        var fence = fence(s, instance, node);
        if (fence.isPresent()) {
            return instance.stopped(proof(s, fence.get().kind(), fence.get().name()));
        }
        if ((s.lost(node.name()) || s.replaced(instance)) && s.declared().accepts(Evidence.Kind.Unfenced)) {
            return instance.stopped(proof(s, Evidence.Kind.Unfenced, ""));
        }
        if (s.replaced(instance)) {
            return afterReplacement(s, instance, pod);
        }
        return s.lost(node.name()) ? declaredOff(s, instance, pod, node) : instance;
    }

    /**
     * The pod is bound to the node's name, so the new machine may have started it too. That is ruled out if the deletion was
     * recorded before the replacement, or once the new kubelet reports the pod as stopped. Only the old machine is then in doubt.
     */
    private static Instance afterReplacement(Situation s, Instance instance, Optional<ObservedPod> pod) {
        if (instance.state() != Instance.State.STOPPING) {
            return pod.filter(StopProof::shows).flatMap(ObservedPod::deletedAt)
                    .filter(_ -> !instance.machine().bootId().isEmpty())
                    .map(at -> instance.stopping(at, instance.machine().bootId())).orElse(instance);
        }
        return s.replacementIsEvidence(instance) && !hasTimeToStop(s, instance)
                ? instance.stopped(proof(s, Evidence.Kind.NodeDeleted, instance.node()))
                : instance;
    }

    private static boolean hasTimeToStop(Situation s, Instance instance) {
        return Fencing.deadline(s, instance).filter(t -> t.isAfter(s.state().now())).isPresent();
    }

    /**
     * Delete before fencing: a kubelet starts every pod bound to it after a reboot, unless the pod was deleted before.
     * So the deletion is noted together with the boot it was found in; then a fence of that boot is evidence.
     */
    private static Instance declaredOff(Situation s, Instance instance, Optional<ObservedPod> pod, ObservedNode node) {
        var boot = node.exists() ? node.machine().bootId() : instance.machine().bootId();
        var noted = instance.state() == Instance.State.STOPPING
                && instance.bootAtDelete().filter(boot::equals).isPresent();
        if (!noted) {
            return instance.stopping(pod.flatMap(ObservedPod::deletedAt).orElse(s.state().now()), boot);
        }
        if (s.declaredOff(node)) {
            return instance.stopped(proof(s, Evidence.Kind.OutOfService, node.name() + "/" + boot));
        }
        // A kubelet that lives, though somebody deleted its Node, stops the pod in this time and says so.
        return !node.exists() && !hasTimeToStop(s, instance) && s.declared().accepts(Evidence.Kind.NodeDeleted)
                ? instance.stopped(proof(s, Evidence.Kind.NodeDeleted, node.name()))
                : instance;
    }

    /** A fence covers named pods, deleted before it began, on one machine in one boot; nothing else. */
    private static Optional<ObservedFence> fence(Situation s, Instance instance, ObservedNode node) {
        return node.fences().stream().filter(f -> f.state() == ObservedFence.State.SUCCEEDED)
                .filter(f -> s.declared().accepts(f.kind())).filter(f -> f.covers().contains(instance.podUid()))
                .filter(f -> f.machine().sameMachine(instance.machine()))
                .filter(f -> instance.bootAtDelete().filter(f.machine().bootId()::equals).isPresent())
                .filter(f -> !heard(s, node, f.machine().bootId()))
                .findFirst();
    }

    private static boolean same(ObservedNode node, Instance instance) {
        return node.exists() && node.machine().sameMachine(instance.machine());
    }

    private static boolean neverBound(ObservedPod pod) { return pod.deleted() && pod.node().isEmpty(); }

    private static Evidence proof(Situation s, Evidence.Kind kind, String ref) {
        return new Evidence(kind, ref, s.state().now());
    }
}
