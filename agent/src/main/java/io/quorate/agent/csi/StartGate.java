package io.quorate.agent.csi;

import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;

/** Says whether a pod may start on this node. */
public interface StartGate {

    /**
     * Waits until it may.
     *
     * @param pod its uid
     * @return the epoch under which it runs; empty if it may not start yet, though it was waited for a while
     */
    OptionalLong awaitAdmission(String pod) throws InterruptedException;

    /** Why no pod starts here though it may, if that was so lately. */
    Optional<String> problem();

    /** The pod's containers have ended, and it is about to be gone. It is told again if that fails. */
    void podTerminated(String pod) throws IOException;
}
