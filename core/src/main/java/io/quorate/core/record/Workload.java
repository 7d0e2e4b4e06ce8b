package io.quorate.core.record;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What makes the group's pods. */
public sealed interface Workload {

    /** The kind of a pod that nothing makes anew once it is stopped. */
    String POD = "Pod";

    /** The kind whose work has an end. */
    String JOB = "Job";

    /** None is known: no pod carries the group's label yet. */
    record None() implements Workload {}

    /** One controller, in the shape that a group needs; or a pod without one, of kind {@link #POD}. */
    record Valid(String kind, String name) implements Workload {
        private static final Set<String> READABLE = Set.of("StatefulSet", "Deployment", "ReplicaSet", JOB, POD);

        /** Returns whether Quorate knows this controller only by its pods. A kind from another API includes its API group. */
        public boolean isOpaque() {
            return !READABLE.contains(kind);
        }
    }

    /** There is one, and it was told to make no pod. */
    record Idle(String why) implements Workload {}

    /**
     * There was one, and it has given up.
     *
     * @param again whether a schedule brings another
     */
    record Failed(String why, boolean again) implements Workload {}

    /**
     * There was one, and its work is done; or it comes by a schedule.
     *
     * @param complete whether a Job says so itself
     */
    record Done(String why, boolean complete) implements Workload {}

    /**
     * It is to make the next pod, and the API server takes none.
     *
     * @param why in the words of its controller
     * @param since when it could begin to make that pod
     * @param woken when Quorate last had the controller try again
     */
    record Refused(Valid workload, String why, Instant since, Instant woken) implements Workload {}

    /** Not in that shape; each problem names the object, the field, and the remedy. */
    record Invalid(List<String> problems, Optional<Valid> object) implements Workload {

        /** For problems that no edit of a single workload solves. */
        public Invalid(List<String> problems) {
            this(problems, Optional.empty());
        }

        public Invalid {
            problems = List.copyOf(problems);
        }
    }

    /** Why it makes no pod, where that is as it should be. */
    default Optional<String> rests() {
        return switch (this) {
            case Idle(String why) -> Optional.of(why);
            case Done(String why, boolean _) -> Optional.of(why);
            case None _,Valid _,Failed _,Refused _,Invalid _ -> Optional.empty();
        };
    }
}
