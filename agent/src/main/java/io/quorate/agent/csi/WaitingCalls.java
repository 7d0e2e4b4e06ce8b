package io.quorate.agent.csi;

import java.util.HashMap;
import java.util.Map;

/**
 * Limits the CSI calls that wait for a pod's admission, because each one occupies memory for up to 100 s. A pod's newest call replaces
 * its earlier one. A call that may not wait still gets one attempt, so other pods cannot keep a permitted pod from starting.
 */
final class WaitingCalls {

    static final int MAX_PODS = 64;

    private final Map<String, Call> byPodUid = new HashMap<>();

    /** One call, which must be closed when it ends. */
    final class Call implements AutoCloseable {

        private final String podUid;

        private Call(String podUid) {
            this.podUid = podUid;
        }

        boolean mayWait() {
            synchronized (byPodUid) {
                return equals(byPodUid.get(podUid));
            }
        }

        @Override
        public void close() {
            synchronized (byPodUid) {
                byPodUid.remove(podUid, this);
            }
        }
    }

    Call begin(String podUid) {
        var call = new Call(podUid);
        synchronized (byPodUid) {
            if (byPodUid.containsKey(podUid) || byPodUid.size() < MAX_PODS) {
                byPodUid.put(podUid, call);
            }
        }
        return call;
    }
}
