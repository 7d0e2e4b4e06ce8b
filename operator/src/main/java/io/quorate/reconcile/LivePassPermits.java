package io.quorate.reconcile;

import java.util.concurrent.Semaphore;

/**
 * Limits how many groups begin a live pass at a time. A failover takes several passes, because it waits for the agents and for the next
 * pod. Groups that have begun one go first: otherwise each of these waits would last until all other groups of the lost node had their turn.
 */
final class LivePassPermits {

    private final Semaphore permits;
    /** Admits one idle group at a time to the queue for the permits, so that such groups are overtaken but never starve. */
    private final Semaphore turnstile = new Semaphore(1, true);

    LivePassPermits(int count) { permits = new Semaphore(count, true); }

    /** @param underWay whether the group has applied a step since it was last ready */
    void acquire(boolean underWay) {
        if (underWay) {
            permits.acquireUninterruptibly();
        } else {
            turnstile.acquireUninterruptibly();
            permits.acquireUninterruptibly();
            turnstile.release();
        }
    }

    void release() { permits.release(); }

    boolean hasQueue() { return permits.hasQueuedThreads() || turnstile.hasQueuedThreads(); }
}
