package io.quorate.core.rules;

import io.quorate.core.owners.Situation;
import io.quorate.core.record.Lists;
import io.quorate.core.record.Workload;
import io.quorate.core.spec.Resource;
import io.quorate.core.state.GroupState;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.step.Refusal;
import java.time.Duration;

/** Recognizes the ordinary runs of a CronJob that is a resource of a group. They cause no event, and leave the group ready. */
public final class ScheduledRuns {

    /** A run whose pod has not been ready for this long is reported. */
    private static final Duration START_LIMIT = Duration.ofMinutes(5);

    private ScheduledRuns() {}

    static boolean includes(GroupState state, String resource) {
        return state.surroundings().nextPods().scheduled().contains(resource);
    }

    /** Returns whether a run of the resource is in progress, and nothing is known to be wrong with it. */
    public static boolean isOnTrack(Situation s, Resource resource) {
        return includes(s.state(), resource.name()) && s.state().workload(resource.name()) instanceof Workload.Valid
                && StartBlockers.obstacle(s, resource).filter(Refusal::lasting).isEmpty()
                && !Lists.any(s.state().pods(), p -> p.resource().equals(resource.name()) && isInTrouble(p));
    }

    private static boolean isInTrouble(ObservedPod pod) {
        return pod.unschedulable() || pod.phase() == ObservedPod.Phase.FAILED
                || pod.notReadyFor().compareTo(START_LIMIT) >= 0;
    }
}
