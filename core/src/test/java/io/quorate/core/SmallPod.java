package io.quorate.core;

import io.quorate.core.state.ObservedContainer;
import io.quorate.core.state.ObservedPod;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** A pod object of a small world. */
final class SmallPod {

    final String uid;
    String node = "";
    String pinned = "";
    boolean gate = true;
    boolean held;
    long epoch;
    boolean deleted;
    boolean forced;
    boolean ended;
    boolean runs;

    SmallPod(String uid) { this.uid = uid; }

    /** Let through by an earlier decision, and bound. */
    SmallPod boundTo(String where, long under) {
        gate = false;
        held = true;
        epoch = under;
        pinned = where;
        node = where;
        runs = true;
        return this;
    }

    SmallPod deleted() {
        deleted = true;
        return this;
    }

    SmallPod ended() {
        ended = true;
        runs = false;
        return this;
    }

    ObservedPod sight() {
        var state = ended
                ? ObservedContainer.State.TERMINATED
                : runs ? ObservedContainer.State.RUNNING : ObservedContainer.State.UNREPORTED;
        var phase = ended ? ObservedPod.Phase.FAILED : runs ? ObservedPod.Phase.RUNNING : ObservedPod.Phase.PENDING;
        return new ObservedPod("main", uid, uid, "1", Optional.of(node).filter(n -> !n.isEmpty()), gate, List.of(),
                held,
                held,
                epoch == 0 ? OptionalLong.empty() : OptionalLong.of(epoch),
                deleted ? Optional.of(SmallWorld.NOW) : Optional.empty(), forced, phase, true,
                List.of(new ObservedContainer("db", state, ended || runs)), runs && !deleted, Duration.ZERO, false, "",
                0, false,
                Map.of(), Optional.empty(), List.of(), false);
    }
}
