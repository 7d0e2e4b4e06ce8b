package io.quorate.observe;

import io.fabric8.kubernetes.api.model.Node;
import io.quorate.core.record.NodeRecord;
import io.quorate.core.state.ObservedNode.Room;
import io.quorate.observe.capacity.PodPreferences;
import io.quorate.observe.capacity.RoomReading;
import io.quorate.observe.node.NodeProblems;
import java.util.Optional;

/** Judges nodes for the next pods of one group. */
record NodeJudge(RoomReading.Seeker seeker, PodPreferences preferences, NodeProblems problems, OptionalReads optional) {

    /** Returns whether the pods could run on the node if it had free capacity. */
    boolean suits(Node node) {
        return problems.on(node).isEmpty() && optional.orElse(() -> seeker.suits(node), () -> false);
    }

    Room room(Node node, Optional<NodeRecord> record) {
        return optional.orElse(() -> seeker.on(node, record), () -> seeker.byReservations(node, record))
                .withPreference(preferences.of(node)).withProblem(problems.on(node));
    }
}
