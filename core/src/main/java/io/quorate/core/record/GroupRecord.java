package io.quorate.core.record;

import io.quorate.core.voting.VotingConfig;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The record of one group: the source of truth about who is active. It knows every instance before it exists and until
 * it is settled.
 *
 * @param epoch grows by one with each claim, and with each that is given up before it is made; it never shrinks
 * @param owners the owner list that is committed: decisions are made under it
 * @param since when the claim came into its present state; before the first claim, when the record was made
 * @param workloads by resource, what made the instance that was let through last
 * @param history newest first, at most {@value #HISTORY}
 * @param mandate by whose votes instances run; empty as long as their nodes have not said that they do
 * @param finished by resource, the name of the Job that has done its work: most are deleted afterwards, and so are those that fail
 */
public record GroupRecord(long epoch, List<String> owners, Optional<Claim> claim, Instant since,
        List<Instance> instances, Map<String, Workload.Valid> workloads, List<Failures> failures,
        List<Avoidance> avoided, List<Decision> history, Optional<VotingRecord> mandate, Map<String, String> finished) {

    /** Decisions kept, see the record's format. */
    public static final int HISTORY = 32;
    /** The changes of voters that a full history keeps. Voters need the recent ones to end a vote that does not expire. */
    private static final int VOTER_CHANGES = 8;

    public static final GroupRecord EMPTY = new GroupRecord(0, List.of(), Optional.empty(), Instant.EPOCH,
            List.of(), Map.of(), List.of(), List.of(), List.of(), Optional.empty(), Map.of());

    public GroupRecord {
        owners = List.copyOf(owners);
        instances = List.copyOf(instances);
        workloads = Map.copyOf(workloads);
        finished = Map.copyOf(finished);
        failures = List.copyOf(failures);
        avoided = List.copyOf(avoided);
        history = history.size() <= HISTORY ? List.copyOf(history) : List.copyOf(history.subList(0, HISTORY));
    }

    /** The claim that rules now. */
    public Optional<Claim> held() {
        return claim.filter(c -> c.state() == Claim.State.HELD && c.epoch() == epoch);
    }

    /** Everything that may be running. */
    public List<Instance> unsettled() {
        return Lists.filter(instances, i -> !i.settled());
    }

    public List<Instance> unsettled(String resource) {
        return unsettled(i -> i.resource().equals(resource));
    }

    /** Those that may be running and are such; asked dozens of times in a plan, and mostly it is none or all. */
    public List<Instance> unsettled(Predicate<Instance> which) {
        return Lists.filter(instances, i -> !i.settled() && which.test(i));
    }

    public Optional<Instance> instance(String podUid) {
        return Lists.find(instances, i -> i.podUid().equals(podUid));
    }

    /** Whether an instance was let through under the claim that rules now. */
    public boolean rightful(Instance instance) {
        return held().filter(c -> c.epoch() == instance.epoch() && c.node().equals(instance.node())).isPresent();
    }

    public GroupRecord withInstances(List<Instance> next) {
        return new GroupRecord(epoch, owners, claim, since, next, workloads, failures, avoided, history, mandate,
                finished);
    }

    /** The record itself where nothing changes, as at nearly every look. */
    public GroupRecord withInstances(UnaryOperator<Instance> change) {
        var next = new ArrayList<>(instances);
        next.replaceAll(change);
        return next.equals(instances) ? this : withInstances(next);
    }

    public GroupRecord admit(Instance instance) {
        var next = new ArrayList<>(instances);
        next.add(instance);
        return withInstances(next);
    }

    /** With what makes the pods of a resource by now, if anything does: a bare pod is not made anew. */
    public GroupRecord madeBy(String resource, Workload workload) {
        var next = new HashMap<>(workloads);
        if (workload instanceof Workload.Valid valid && !valid.kind().equals(Workload.POD)) {
            next.put(resource, valid);
        } else {
            next.remove(resource);
        }
        return new GroupRecord(epoch, owners, claim, since, instances, next, failures, avoided, history, mandate,
                finished)
                .finished(resource, Optional.empty());
    }

    /** With the Job that has done the work of a resource, or without any. */
    public GroupRecord finished(String resource, Optional<String> job) {
        if (job.equals(Optional.ofNullable(finished.get(resource)))) {
            return this;
        }
        var next = new HashMap<>(finished);
        next.compute(resource, (_, _) -> job.orElse(null));
        return withFinished(next);
    }

    public GroupRecord withFinished(Map<String, String> next) {
        return new GroupRecord(epoch, owners, claim, since, instances, workloads, failures, avoided, history, mandate,
                next);
    }

    public GroupRecord release(ReleaseReason why, Instant now) {
        return new GroupRecord(epoch, owners, claim.map(c -> c.released(why)), now, instances, workloads,
                failures, avoided, history, mandate, finished);
    }

    /** With the next epoch used up: a claim that is under way for it fails. */
    public GroupRecord giveUp() {
        return new GroupRecord(epoch + 1, owners, claim, since, instances, workloads, failures, avoided, history,
                mandate, finished);
    }

    public GroupRecord withClaim(Claim next) {
        return new GroupRecord(epoch, owners, Optional.of(next), since, instances, workloads, failures, avoided,
                history, mandate, finished);
    }

    public GroupRecord withOwners(List<String> next) {
        return new GroupRecord(epoch, next, claim, since, instances, workloads, failures, avoided, history, mandate,
                finished);
    }

    public GroupRecord withFailures(List<Failures> next) {
        return new GroupRecord(epoch, owners, claim, since, instances, workloads, next, avoided, history, mandate,
                finished);
    }

    public GroupRecord withAvoided(List<Avoidance> next) {
        return new GroupRecord(epoch, owners, claim, since, instances, workloads, failures, next, history, mandate,
                finished);
    }

    /** Returns the nodes that are still avoided because they have rejected a pod, the latest last. */
    public List<Avoidance> rejections(Instant now) {
        return Lists.filter(avoided, a -> a.isRejection() && a.until().isAfter(now));
    }

    /** Also drops the entries that expired before the claim's last change, so that they do not pile up as a pool changes. */
    public GroupRecord avoid(Avoidance one) {
        var next = new ArrayList<>(
                avoided.stream().filter(a -> !a.node().equals(one.node()) && a.until().isAfter(since)).toList());
        next.add(one);
        return withAvoided(next);
    }

    public GroupRecord under(VotingRecord next) {
        return new GroupRecord(epoch, owners, claim, since, instances, workloads, failures, avoided, history,
                Optional.of(next), finished);
    }

    /** Whether votes of its nodes do not count any more, up to the next epoch. */
    public boolean withoutVotes() {
        return mandate.filter(m -> m.epoch() == epoch && m.isWithdrawn()).isPresent();
    }

    /** With the time at which the newest decision was carried out, if that was not known yet. */
    public GroupRecord readyAt(Instant now) {
        if (history.isEmpty() || history.getFirst().times().ready().isPresent()) {
            return this;
        }
        var lines = new ArrayList<>(history);
        lines.set(0, lines.getFirst().readyAt(now));
        return new GroupRecord(epoch, owners, claim, since, instances, workloads, failures, avoided, lines, mandate,
                finished);
    }

    public GroupRecord decided(Claim newClaim, Decision entry) {
        var lines = new ArrayList<Decision>();
        lines.add(entry);
        lines.addAll(history);
        var voterChanges = Lists.filter(lines, Decision::changesVoters);
        if (lines.size() > HISTORY && voterChanges.size() > VOTER_CHANGES) {
            lines.remove(voterChanges.getLast());
        }
        return new GroupRecord(newClaim.epoch(), owners, Optional.of(newClaim), newClaim.time(), instances,
                workloads, failures, avoided, lines, mandate, finished);
    }

    /** Returns whether the voting record lists the instance, so that its cgroup is frozen when the quorum lease expires. */
    public boolean guards(Instance instance) {
        return mandate.filter(voting -> voting.guards(instance)).isPresent();
    }

    /** Returns the recorded voting config, if it belongs to the current epoch. */
    public Optional<VotingConfig> currentConfig() {
        return mandate.flatMap(VotingRecord::config).filter(config -> config.epoch() == epoch);
    }

    /** Returns whether the group claims the node, or may still run on it. */
    public boolean uses(String node) {
        return held().filter(c -> c.node().equals(node)).isPresent()
                || Lists.any(unsettled(), i -> i.node().equals(node));
    }

    /** Returns when the claim last changed or an instance was last proven stopped. */
    public Instant lastChange() {
        return Stream
                .concat(Stream.of(since), instances.stream().flatMap(i -> i.evidence().stream()).map(Evidence::time))
                .max(Comparator.naturalOrder()).orElseThrow();
    }

    /** Returns when the resource's latest instance was proven stopped, or {@link #since} if none was. */
    public Instant lastStop(String resource) {
        return instances.stream().filter(i -> i.resource().equals(resource)).flatMap(i -> i.evidence().stream())
                .map(Evidence::time).max(Comparator.naturalOrder()).orElse(since);
    }
}
