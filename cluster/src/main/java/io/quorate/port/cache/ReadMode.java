package io.quorate.port.cache;

/**
 * Determines whether the reads for a group go to the API server or to the informer caches.
 *
 * <p>
 * A <em>live pass</em> is a series of plans and steps for one group that reads each object from the API server once, and then
 * tracks the operator's own writes. A <em>cached pass</em> computes a single plan from the informer caches. A step that affects
 * safety must be planned in a live pass; {@code Reconciliation} enforces that.
 *
 * <p>
 * In every mode, node Leases are read from the API server, and FencingMethods and CSINodes from the informer cache.
 */
public enum ReadMode {

    /** Objects are read from the API server, at most once per pass. Used after a failed write, an expired pass, or a long wait. */
    LIVE,

    /**
     * Used when a cached pass has found work to do. Like {@link #LIVE}, except that these come from the informer caches: the list of
     * NodeFences, the records of owners on which the group has nothing, and the workloads if the informer has the group's current pods.
     */
    LIVE_AFTER_EVENT,

    /**
     * Groups, records, the group's pods, workloads, claims, nodes and NodeFences come from the informer caches. Kinds without an
     * informer, such as Jobs and volumes, keep their last result until the next resync. Relocations, and pods that are selected
     * by other labels, are read live.
     */
    CACHED;

    /** Returns whether a plan that was computed in this mode may rest on stale informer data. */
    public boolean isCached() {
        return this == CACHED;
    }
}
