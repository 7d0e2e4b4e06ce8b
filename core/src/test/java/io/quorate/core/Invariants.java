package io.quorate.core;

import io.quorate.core.owners.Quorum;
import io.quorate.core.reason.Reason;
import io.quorate.core.record.Claim;
import io.quorate.core.record.Evidence;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Instance;
import io.quorate.core.record.VotingRecord;
import io.quorate.core.report.ConditionType;
import io.quorate.core.report.Report;
import io.quorate.core.state.AgentObservations;
import io.quorate.core.state.GroupState;
import io.quorate.core.state.NodeHealth;
import io.quorate.core.state.ObservedContainer;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.state.QuorumLease;
import io.quorate.core.state.Recorded;
import io.quorate.core.state.StopProof;
import io.quorate.core.state.Surroundings;
import io.quorate.core.step.Refusal;
import io.quorate.core.step.Step;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/**
 * What no plan may do, whatever its rules say: the invariants of the core, step by step, from what is seen alone. A
 * situation of the corpus cannot bless a plan that breaks one.
 */
final class Invariants {

    private final GroupState state;
    private final Optional<GroupRecord> recorded;
    private final GroupRecord before;
    private final Quorum quorum;

    private Invariants(GroupState state, Quorum quorum) {
        this.state = state;
        recorded = state.recorded() instanceof Recorded.Present(var record, var _)
                ? Optional.of(record)
                : Optional.empty();
        before = recorded.orElse(GroupRecord.EMPTY);
        this.quorum = quorum;
    }

    static void check(GroupState given, Plan plan) {
        var state = given.sensible();
        new Invariants(state, plan.report().quorum()).check(plan);
    }

    /** The first advice of a stalled group is one of the commands in its message, if that has any. */
    private static void checkAdvice(Report report) {
        var stalled = report.condition(ConditionType.Stalled);
        if (stalled.answer() == Report.Answer.TRUE) {
            holds(!report.advice().isEmpty(), "stalled without advice");
            holds(!stalled.message().contains("`kubectl")
                    || stalled.message().contains(report.advice().getFirst().quoted()),
                    "the first advice disagrees with the message");
        }
    }

    private void check(Plan plan) {
        holds(plan.steps().isEmpty() || !(state.recorded() instanceof Recorded.Unreadable),
                "acts on a record that nobody understands");
        plan.steps().forEach(this::check);
        checkAdvice(plan.report());
        var quiet = before.unsettled().isEmpty() && state.pods().stream().noneMatch(this::stranger);
        holds(!says(plan, "Suspended") || quorum.no() && quiet, "4: suspended means stopped");
        holds(!says(plan, "Exclusive") || before.unsettled().stream().allMatch(i -> before.rightful(i) || waits(i))
                && state.pods().stream().noneMatch(this::stranger), "1: exclusive means that nothing else runs");
        holds(!says(plan, "Exclusive") || before.unsettled().stream().filter(i -> !waits(i)).map(Instance::resource)
                .allMatch(new HashSet<String>()::add), "1: exclusive means one instance of each workload");
        if (says(plan, "ReadyToFailOver")) {
            var kept = kept(plan.report().activeNode().orElseThrow());
            holds(kept.isEmpty(), "ready to fail over, and kept where it is once its node is lost: " + kept);
        }
    }

    /** As they would be once the active node has lost its votes. */
    private Surroundings voteless() {
        var now = state.surroundings();
        var said = now.testimony();
        var lease = before.mandate().flatMap(VotingRecord::config).filter(_ -> said.lease().sealableConfig().isEmpty())
                .<QuorumLease>map(config -> new QuorumLease.Free(config, now.monotonicNow())).orElse(said.lease());
        return now.withTestimony(
                new AgentObservations(said.availability(), said.pods(), said.voters(), lease, said.seal(),
                        said.storage()));
    }

    /** Why the group would not be taken off its node if that fell silent now. */
    private List<Refusal> kept(String active) {
        var nodes = new HashMap<>(state.nodes());
        nodes.computeIfPresent(active, (name, node) -> node.silentFor(state.grace()));
        var lost = new GroupState(state.now(), state.downAfter(), state.declared(), state.shownEpoch(),
                state.recorded(), nodes, state.pods(), state.workloads(), voteless());
        // A Node object that a provider deletes is gone only later.
        var deletedLater = state.declared().accepts(Evidence.Kind.NodeDeleted);
        return Planner.plan(lost).refusals().stream().filter(r -> r.what().equals("Failover from " + active))
                .filter(r -> !deletedLater || r.reason() != Reason.EvidenceMissing).toList();
    }

    private boolean waits(Instance instance) {
        return state.pod(instance.podUid()).filter(ObservedPod::gate).isPresent();
    }

    private static boolean says(Plan plan, String condition) {
        return plan.report().condition(ConditionType.valueOf(condition)).answer() == Report.Answer.TRUE;
    }

    /** May run, and the record does not know it. */
    private boolean stranger(ObservedPod pod) {
        return !pod.gate() && before.instance(pod.uid()).isEmpty() && !StopProof.shows(pod);
    }

    private void check(Step step) {
        switch (step) {
            case Step.WriteRecord(var next, var _, var _) -> record(next);
            case Step.WriteNodeRecord(var next, var _) ->
                holds(state.nodes().containsKey(next.node()), "5: writes the record of a node of others");
            case Step.HoldPod(var pod, var _) -> holds(!pod.deleted(), "a deleted pod takes no finalizer");
            case Step.OpenGate(var pod, var node, var epoch, var _) -> gate(pod, node, epoch);
            case Step.StampPod(var pod, var epoch, var _) -> holds(before.instance(pod.uid())
                    .filter(i -> before.rightful(i) && i.epoch() == epoch).isPresent(), "2: a stamp without a claim");
            case Step.DeletePod(var pod, var _) -> delete(pod);
            case Step.ForceDeletePod(var pod, var _) -> taken(pod);
            case Step.LetPodGo(var pod, var _) -> stopped(pod);
            case Step.FailPod(var pod, var _) -> holds(pod.deleted()
                    && before.instance(pod.uid()).filter(Instance::settled).isPresent(),
                    "1: says that something has failed which is not proven stopped");
            case Step.WakeWorkload _ -> holds(quorum.yes(), "2: has a pod made without quorum");
            case Step.AskFence(var node, var machine, var covers, var _, var _) -> {
                holds(state.node(node).fenceable() && (state.node(node).exists()
                        ? state.node(node).machine().equals(machine)
                        : before.unsettled().stream().anyMatch(i -> i.machine().equals(machine))),
                        "fences another machine or boot");
                holds(covers.stream().allMatch(u -> state.pod(u).map(ObservedPod::deleted).orElse(true)),
                        "a fence covers what was not deleted before");
            }
            case Step.ShowEpoch(var epoch, var _) -> holds(epoch <= before.epoch(), "3: shows an epoch that is not");
            case Step.AskSeal(var licence, var _) -> holds(
                    before.unsettled().stream().anyMatch(i -> i.epoch() == licence.epoch()
                            && state.pod(i.podUid()).map(ObservedPod::deleted).orElse(true)),
                    "seals what was not deleted before");
            case Step.LetRecordGo(var _) -> holds(state.declared().deleting() && before.held().isEmpty(),
                    "the record goes before the group");
        }
    }

    private void record(GroupRecord next) {
        var rebuilt = next.epoch() != before.epoch() + 1 || next.claim().isEmpty();
        holds(next.epoch() >= before.epoch(), "3: an epoch shrinks");
        for (var old : before.instances()) {
            var now = next.instance(old.podUid());
            holds(now.isPresent() || old.settled() && state.pod(old.podUid()).isEmpty() || goesOn(old),
                    "1: the record forgets " + old.podUid());
            if (!old.settled()) {
                now.filter(Instance::settled).ifPresent(this::proven);
            }
        }
        var claimed = next.held().filter(c -> before.held().filter(h -> h.epoch() == c.epoch()).isEmpty());
        if (claimed.filter(c -> !c.reason().equals("Rebuilt")).isPresent()) {
            holds(quorum.yes(), "2: a claim without quorum");
            var renewed = renewed(next);
            holds(renewed || before.held().isEmpty(), "1: a claim over a held one");
            holds(!rebuilt, "3: a claim's epoch is one more than the last");
            holds(renewed || before.unsettled().stream().allMatch(Instance::ungated),
                    "1: a claim beside an unsettled instance");
            holds(next.unsettled().stream().allMatch(next::rightful), "1: a claim beside what it did not let through");
        }
        next.unsettled().stream().filter(i -> before.instance(i.podUid()).isEmpty()).forEach(i -> added(i, next));
    }

    /** What was let through goes on where it is, under a new epoch and with nothing beside it. */
    private boolean renewed(GroupRecord next) {
        return before.held().map(Claim::node).equals(next.held().map(Claim::node))
                && before.unsettled().stream().allMatch(before::rightful)
                && before.unsettled().stream().map(Instance::podUid).toList()
                        .equals(next.unsettled().stream().map(Instance::podUid).toList());
    }

    /** A deleted group leaves running what runs. */
    private boolean goesOn(Instance instance) {
        return state.declared().deleting()
                && state.pod(instance.podUid()).filter(p -> !p.gate() && !p.deleted()).isPresent();
    }

    private void added(Instance instance, GroupRecord next) {
        var pod = state.pod(instance.podUid()).orElseThrow(() -> new AssertionError("1: records what is not there"));
        if (!pod.gate()) {
            holds(instance.ungated() || pod.epoch().isPresent(), "2: admitted though it never waited at the gate");
            return;
        }
        holds(next.rightful(instance) && quorum.yes(), "2: admitted without claim or quorum");
        holds(next.unsettled(instance.resource()).size() == 1, "1: admitted beside another instance");
        holds(pod.heldNow() && !pod.deleted(), "admitted and not held");
    }

    /** No evidence stands against a pod that nobody has deleted: its kubelet would start it at the next boot. */
    private void proven(Instance instance) {
        holds(state.pod(instance.podUid()).map(ObservedPod::deleted).orElse(true),
                "1: counts as stopped what was never deleted");
        holds(instance.evidence().filter(e -> switch (e.kind()) {
            case StopProof, NeverBound -> true;
            case SelfFenced -> sealed(instance.podUid());
            default -> state.declared().accepts(e.kind());
        }).isPresent(), "1: evidence that the group does not accept");
    }

    /** Its node halts it without votes, and will get none any more; what it wrote disturbs nobody. */
    private boolean sealed(String pod) {
        var around = state.surroundings();
        return before.mandate().filter(m -> m.pods().contains(pod)).flatMap(VotingRecord::config)
                .filter(l -> around.testimony().lease().sealedConfig().filter(l::equals).isPresent()).isPresent()
                && !around.freezeLimits().runtimeClasses().containsKey(pod)
                && (writesNothingLate(pod) && !state.declared().fencing().named()
                        || state.declared().accepts(Evidence.Kind.SelfFenced));
    }

    /** A shared volume is safe only if the lock of every config covers a reset, and the node has not booted since it armed its watchdog. */
    private boolean writesNothingLate(String pod) {
        var voting = before.mandate().orElseThrow();
        var instance = before.instance(pod).orElseThrow();
        var node = state.node(instance.node());
        var watched = voting.configs().stream().allMatch(config -> config.timing().watchdog().isPresent())
                && node.exists() && node.machine().bootId().equals(voting.volumes().watched().get(pod));
        return !voting.volumes().networkPaths().containsKey(pod)
                && (watched || !state.surroundings().freezeLimits().sharedVolumes().containsKey(pod));
    }

    private void gate(ObservedPod pod, String node, long epoch) {
        var claim = before.held();
        holds(claim.filter(c -> c.node().equals(node) && c.epoch() == epoch).isPresent(), "2: opens without a claim");
        holds(claim.filter(c -> state.node(node).machine().sameMachine(c.machine())).isPresent(),
                "1: opens on another machine than the claimed one");
        holds(quorum.yes(), "2: opens without quorum");
        holds(!state.declared().votesOnly(node), "opens on a node that only votes");
        holds(before.instance(pod.uid()).filter(i -> !i.settled() && before.rightful(i)).isPresent(),
                "1: opens what is not admitted");
        holds(before.unsettled().stream().allMatch(before::rightful)
                && before.unsettled(pod.resource()).size() == 1 && state.pods().stream().noneMatch(this::stranger),
                "1: opens beside what may run");
        holds(state.standing(node) == NodeHealth.ONLINE && !state.node(node).cordoned()
                && state.node(node).remediation().isEmpty(),
                "opens for an owner that does not serve");
        holds(state.node(node).record().flatMap(r -> r.allocationOf(state.declared().uid()))
                .filter(a -> a.epoch() == epoch).isPresent(), "opens before its room is allotted");
        holds(pod.heldNow() && pod.otherGates().isEmpty(), "opens what is not held, or waits for others");
    }

    private void delete(ObservedPod pod) {
        var wanted = before.instance(pod.uid()).filter(i -> !i.settled() && before.rightful(i)).isPresent();
        var revoked = state.agents().pods().revoked().contains(pod.uid());
        var downSinceBoot = before.instance(pod.uid()).filter(i -> pod.restarts() < i.restarts()).isPresent()
                && pod.containers().stream().noneMatch(c -> c.state() == ObservedContainer.State.RUNNING);
        holds(!wanted || pod.terminal() || revoked || downSinceBoot,
                "deletes " + pod.uid() + ", which is where it belongs");
        holds(!pod.deleted(), "deletes twice");
        holds(before.instance(pod.uid()).isPresent() || pod.gate(), "deletes a stranger");
    }

    /** Nothing is let go without its end in the record, but what a deleted group leaves running. */
    private void stopped(ObservedPod pod) {
        var settled = before.instance(pod.uid()).filter(Instance::settled).isPresent();
        holds(settled && pod.deleted() || state.declared().deleting() && !pod.deleted(),
                "1: lets go what is not proven stopped");
    }

    /** Of what never was the group's, the kubelet has to have said that all of it is over. */
    private void taken(ObservedPod pod) {
        if (before.instance(pod.uid()).isPresent()) {
            stopped(pod);
            return;
        }
        holds(pod.deleted() && pod.terminal() && pod.phaseByKubelet() && pod.containers().stream()
                .noneMatch(c -> c.state() == ObservedContainer.State.RUNNING),
                "1: takes away what is not proven stopped");
    }

    static void holds(boolean rule, String broken) {
        if (!rule) {
            throw new AssertionError(broken);
        }
    }
}
