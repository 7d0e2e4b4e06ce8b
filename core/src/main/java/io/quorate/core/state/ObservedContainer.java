package io.quorate.core.state;

/**
 * One container of a pod's spec (init and ephemeral ones too) and what its status says.
 *
 * @param everStarted whether its status shows that it has ever run: a container id, or a last state
 * @param id the ID in its status, without the runtime's prefix; empty if it has none
 */
public record ObservedContainer(String name, State state, boolean everStarted, String id) {

    /** Creates a container whose ID is unknown. */
    public ObservedContainer(String name, State state, boolean everStarted) {
        this(name, state, everStarted, "");
    }

    /** State of the container's status. */
    public enum State {
        /** There is no status. */
        UNREPORTED, WAITING, RUNNING, TERMINATED
    }
}
