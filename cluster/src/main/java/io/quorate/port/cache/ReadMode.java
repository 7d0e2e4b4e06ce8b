package io.quorate.port.cache;

/**
 * Determines whether the reads for a group go to the API server or to the informer caches.
 *
 * <p>
 * A <em>live pass</em> is a series of plans and steps for one group that reads each object from the API server once, and then
 * tracks the operator's own writes. A <em>cached pass</em> computes a single plan from the informer caches. A step that affects
 * safety must be planned in a live pass; {@code GroupEvaluator} enforces that.
 *
 * <p>
 * In every mode, node Leases are read from the API server, and FencingMethods from the informer cache.
 *
 * <p>
 * The methods of {@link ReconcileCache} make these transitions:
 *
 * <pre>
 * from              to                method               when
 * any               LIVE              beginLive            the pass expired, a write failed, or a waiting group is due
 * either cached     LIVE_AFTER_EVENT  beginLiveAfterEvent  a cached pass found work to do
 * CACHED_RESUMABLE  LIVE_AFTER_EVENT  tryResumeLive        the same, and the last live pass has not expired
 * either live       CACHED_RESUMABLE  endLive(true)        no step is left, but more are expected soon
 * either live       CACHED            endLive(false)       no step is left
 * either cached     CACHED            resync               the group's requeue time has come
 * </pre>
 */
public enum ReadMode {

    /** Objects are read from the API server, at most once per pass. */
    LIVE,

    /**
     * Like {@link #LIVE}, except that these come from the informer caches: the list of NodeFences, while a single NodeFence on which a
     * proof may rest is still read live; the records of owners on which the group has nothing; and the workloads, if the informer has
     * the same pods as the live list.
     */
    LIVE_AFTER_EVENT,

    /**
     * Groups, records, the group's pods, workloads, nodes and NodeFences come from the informer caches. Kinds without an
     * informer, such as Jobs and volumes, keep their last result until the next resync. Relocations, and pods that are selected
     * by other labels, are read live.
     */
    CACHED,

    /** Reads like {@link #CACHED}, but the results of the last live pass are kept so that the pass can be resumed. */
    CACHED_RESUMABLE;

    /** Returns whether a plan that was computed in this mode may rest on stale informer data. */
    public boolean isCached() {
        return this == CACHED || this == CACHED_RESUMABLE;
    }
}
