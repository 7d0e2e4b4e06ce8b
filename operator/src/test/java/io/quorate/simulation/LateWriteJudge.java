package io.quorate.simulation;

import io.quorate.core.record.Evidence;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Instance;
import io.quorate.core.record.VotingRecord;
import io.quorate.core.voting.VotingConfig;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Checks that no node can write to a shared volume once the stop of its pod is proven, or the next pod runs on another node. */
final class LateWriteJudge {

    private final World world;
    /** By pod UID. */
    private final Map<String, Evidence.Kind> proofs = new HashMap<>();
    /** The pods for whose unmount Quorate does not promise to wait. */
    private final Set<String> leftToKubelet = new HashSet<>();

    LateWriteJudge(World world) {
        this.world = world;
    }

    /** @param before the record that the one with the proof has replaced */
    void onStopped(GroupRecord before, Instance instance) {
        var kind = instance.evidence().orElseThrow().kind();
        if (kind == Evidence.Kind.StopProof && trustsKubelet(before, instance)) {
            leftToKubelet.add(instance.podUid());
        } else {
            proofs.put(instance.podUid(), kind);
        }
    }

    /** Returns whether the pod has no watchdog, or neither its agent nor a seal could prove more than its kubelet. */
    private boolean trustsKubelet(GroupRecord record, Instance instance) {
        if (!record.guards(instance)
                || record.mandate().flatMap(VotingRecord::config).filter(VotingConfig::hasWatchdog).isEmpty()) {
            return true;
        }
        var voting = record.mandate().orElseThrow();
        var canSeal = voting.volumes().watched().containsKey(instance.podUid()) && voting.voters().stream()
                .filter(voter -> !voter.node().equals(instance.node())).map(voter -> world.machines.get(voter.node()))
                .allMatch(voter -> isConnected(voter)
                        && voter.disk.voterStates.values().stream().noneMatch(state -> state.vote().isPermanent()));
        return !isConnected(world.machines.get(instance.node())) && !canSeal;
    }

    private boolean isConnected(Machine machine) {
        // A scripted scenario has one operator, and names no look.
        var look = world.judge.writing;
        return machine.agent != null && (look == null ? machine.talks() : machine.agent.wasConnectedDuring(look));
    }

    /** Returns the kinds of evidence that were checked. */
    Set<Evidence.Kind> checkedEvidence() {
        return Set.copyOf(proofs.values());
    }

    void check() {
        world.everywhere().forEach(machine -> machine.volumes.all().stream().filter(mount -> !mount.flushed())
                .map(NodeVolumes.Mount::user).filter(user -> !leftToKubelet.contains(user.uid))
                .forEach(user -> check(machine, user)));
    }

    private void check(Machine writer, Machine.Container user) {
        var broken = "1 (no late write): " + writer.node + " can still write to the volume of " + user.uid;
        Judge.hold(!proofs.containsKey(user.uid), () -> broken + ", which is stopped by " + proofs.get(user.uid));
        world.everywhere().filter(other -> other != writer).forEach(other -> Judge.hold(
                other.running(world.millis).noneMatch(c -> c.group.equals(user.group)),
                () -> broken + ", and its successor runs on " + other.node));
    }
}
