package io.quorate.core.rules;

import io.quorate.core.owners.Situation;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Instance;
import io.quorate.core.record.Lists;
import io.quorate.core.record.Workload;
import io.quorate.core.state.ObservedPod;
import java.util.Optional;

/**
 * Records which Jobs have completed. After a Job is deleted, only the record can tell its completion from a failure.
 */
final class FinishedJobs {

    private FinishedJobs() {}

    /** @param record the group's record, including every stop that has been proven so far */
    static GroupRecord update(Situation s, GroupRecord record) {
        var next = record;
        for (var resource : s.declared().resources()) {
            var name = resource.name();
            next = next.finished(name, resource.workload()
                    ? ofWorkload(s, record, name)
                    : Optional.ofNullable(s.state().surroundings().objects().get(name)).flatMap(o -> o.finished()));
        }
        return next;
    }

    /**
     * Returns the name of the resource's Job if it has completed. The Job may be deleted before the next
     * reconciliation, so its pod's phase counts too: a finalizer keeps the pod until its stop is recorded.
     */
    private static Optional<String> ofWorkload(Situation s, GroupRecord record, String resource) {
        var workload = record.workloads().get(resource);
        if (workload == null || !workload.kind().equals(Workload.JOB)
                || s.state().workload(resource) instanceof Workload.Failed) {
            return Optional.empty();
        }
        var succeeded = s.state().workload(resource) instanceof Workload.Done done && done.complete()
                || Lists.any(s.record().unsettled(resource),
                        i -> record.instance(i.podUid()).filter(Instance::settled).isPresent()
                                && s.pod(i).filter(p -> p.phase() == ObservedPod.Phase.SUCCEEDED).isPresent());
        return succeeded ? Optional.of(workload.name()) : Optional.ofNullable(record.finished().get(resource));
    }
}
