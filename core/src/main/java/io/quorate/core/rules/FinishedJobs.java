package io.quorate.core.rules;

import io.quorate.core.owners.Situation;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Instance;
import io.quorate.core.record.Lists;
import io.quorate.core.record.Workload;
import io.quorate.core.state.ObservedPod;
import java.util.Optional;

/** Notes which Jobs have done their work. Once a Job is deleted, nothing else tells that from a failure. */
final class FinishedJobs {

    private FinishedJobs() {}

    /** @param record with all that is proven stopped by now */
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

    /** The Job may be gone before anybody looks. Its pod is kept until its stop is recorded. */
    private static Optional<String> ofWorkload(Situation s, GroupRecord record, String resource) {
        var maker = record.workloads().get(resource);
        if (maker == null || !maker.kind().equals(Workload.JOB)
                || s.state().workload(resource) instanceof Workload.Failed) {
            return Optional.empty();
        }
        var succeeded = s.state().workload(resource) instanceof Workload.Done done && done.complete()
                || Lists.any(s.record().unsettled(resource),
                        i -> record.instance(i.podUid()).filter(Instance::settled).isPresent()
                                && s.pod(i).filter(p -> p.phase() == ObservedPod.Phase.SUCCEEDED).isPresent());
        return succeeded ? Optional.of(maker.name()) : Optional.ofNullable(record.finished().get(resource));
    }
}
