package io.quorate.agent.csi;

import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/** Decides when a pod may start on this node. */
public interface StartGate {

    /**
     * Blocks until the pod may start, or until a timeout. A pod that may start now is admitted even if the caller cannot wait.
     *
     * @param keepWaiting checked after each attempt; the wait ends when it is false
     * @return the epoch under which the pod runs, or empty if the wait has ended
     */
    OptionalLong awaitAdmission(String podUid, BooleanSupplier keepWaiting) throws InterruptedException;

    /** Returns a current or recent fault of this node that prevents permitted pods from starting. */
    Optional<String> problem();

    /** Called when the pod's containers have terminated and its volume is removed. The kubelet retries if this throws. */
    void podTerminated(String podUid) throws IOException;
}
