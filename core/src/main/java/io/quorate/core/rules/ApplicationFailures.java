package io.quorate.core.rules;

import io.quorate.core.owners.Situation;
import io.quorate.core.record.Avoidance;
import io.quorate.core.record.Failures;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Instance;
import io.quorate.core.record.Lists;
import io.quorate.core.record.ReleaseReason;
import io.quorate.core.spec.Declaration;
import io.quorate.core.state.ObservedPod;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Containers that end and are restarted in place, counted in the record, so that the count survives the operator. The
 * window slides: a failure counts until it is as old as the window is long.
 * Nothing is counted, and nothing written, where the group sets no limit.
 */
public final class ApplicationFailures {

    /** Why the kubelet waits before it starts a container again that has ended several times. */
    private static final String CRASHING = "CrashLoopBackOff";

    private ApplicationFailures() {}

    /** The record with the failures that it does not know yet. */
    public static GroupRecord counted(Situation s, GroupRecord record) {
        var limit = s.declared().failover().failures();
        if (limit.isEmpty()) {
            return record;
        }
        var next = record;
        for (var instance : record.unsettled()) {
            var seen = s.pod(instance)
                    .map(p -> p.restarts() + (p.phase() == ObservedPod.Phase.FAILED && !p.deleted() ? 1 : 0)).orElse(0);
            if (record.rightful(instance) && seen > instance.restarts()) {
                next = add(next.withInstances(i -> i.podUid().equals(instance.podUid()) ? i.restarted(seen) : i),
                        instance, s.state().now(), limit.get().window());
            }
        }
        return next;
    }

    /**
     * Several restarts that are found at one look count as one: they may be from any time, from before the limit was
     * set, from a pause, or while no operator looked.
     */
    private static GroupRecord add(GroupRecord record, Instance instance, Instant now, Duration window) {
        var others = new ArrayList<>(record.failures());
        var before = of(record, instance.resource(), instance.node());
        before.ifPresent(others::remove);
        others.add(before.map(f -> f.and(now, window))
                .orElse(new Failures(instance.resource(), instance.node(), List.of(now))));
        return record.withFailures(others);
    }

    private static Optional<Failures> of(GroupRecord record, String resource, String node) {
        return record.failures().stream().filter(f -> f.resource().equals(resource) && f.node().equals(node))
                .findFirst();
    }

    /** Whether something keeps failing, and nobody has said when it is to be tried elsewhere. */
    static boolean unlimited(Situation s) {
        return s.declared().failover().failures().isEmpty()
                && s.declared().run() == Declaration.Run.ALWAYS && s.quorum().yes()
                && Lists.any(s.record().unsettled(), i -> failing(s, i));
    }

    private static boolean failing(Situation s, Instance instance) {
        return s.record().rightful(instance) && s.online(instance.node())
                && StartTimeout.deadline(s, instance).isEmpty() && Unready.deadline(s, instance).isEmpty()
                && s.pod(instance).filter(p -> p.trouble().endsWith(CRASHING)).isPresent();
    }

    /** The failures that are too many on this node, within the window; of what is well again the next one decides. */
    static Optional<Failures> tooMany(Situation s, GroupRecord record, String node) {
        return s.declared().failover().failures().flatMap(limit -> record.failures().stream()
                .filter(f -> f.node().equals(node))
                .filter(f -> f.within(s.state().now(), limit.window()).size() >= limit.limit())
                .filter(f -> f.times().getLast().equals(s.state().now()) || !well(s, record, f.resource()))
                .findFirst());
    }

    private static boolean well(Situation s, GroupRecord record, String resource) {
        return Lists.any(record.unsettled(resource), i -> s.pod(i).filter(ObservedPod::ready).isPresent());
    }

    /** The claim released, the node avoided, the count begun anew. */
    static GroupRecord left(Situation s, GroupRecord record, Failures failures) {
        var limit = s.declared().failover().failures().orElseThrow();
        return record.release(ReleaseReason.ApplicationFailures, s.state().now())
                .withFailures(Lists.filter(record.failures(), f -> !f.node().equals(failures.node())))
                .avoid(new Avoidance(failures.node(), s.state().now().plus(limit.avoidFor()),
                        words(failures.within(s.state().now(), limit.window()), failures.resource())));
    }

    private static String words(List<Instant> times, String resource) {
        return times.size() + " failures of " + resource + " since " + times.getFirst();
    }
}
