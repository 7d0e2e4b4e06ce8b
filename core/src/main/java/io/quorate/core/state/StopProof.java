package io.quorate.core.state;

/**
 * Whether a pod's own status proves that it has stopped.
 *
 * <p>Only a kubelet's word counts (the garbage collector writes phase {@code Failed} over containers that still run),
 * only after the deletion (before it, a container that ended is started again), and only if it speaks of every
 * container. A container without an end is accepted if it never began: a pod deleted during its init phase leaves its
 * other containers {@code waiting} for ever.
 */
public final class StopProof {

    private StopProof() {}

    public static boolean shows(ObservedPod pod) {
        return pod.deleted() && pod.terminal() && pod.phaseByKubelet() && !pod.containers().isEmpty()
                && pod.containers().stream().allMatch(StopProof::over)
                && pod.containers().stream().anyMatch(c -> c.state() != ObservedContainer.State.UNREPORTED);
    }

    /** The same of a pod that no record knows and nothing keeps: it is over before anybody could ask where it ran. */
    public static boolean parting(ObservedPod pod) {
        return shows(pod) && !pod.held();
    }

    static boolean over(ObservedContainer container) {
        return switch (container.state()) {
            case TERMINATED -> true;
            case RUNNING -> false;
            case WAITING, UNREPORTED -> !container.everStarted();
        };
    }
}
